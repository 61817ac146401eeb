"""Prints, one per line, what Confluent's serializer sends for each file of the descriptor set in the argument."""
import sys
from pathlib import Path

from confluent_kafka.schema_registry.common.protobuf import _schema_to_str
from google.protobuf import descriptor_pb2, descriptor_pool

pool = descriptor_pool.DescriptorPool()
for file in descriptor_pb2.FileDescriptorSet.FromString(Path(sys.argv[1]).read_bytes()).file:
    descriptor = pool.AddSerializedFile(file.SerializeToString())
    if not file.name.startswith("google/"):
        print(_schema_to_str(descriptor))
