"""Produces and consumes the samples with Confluent's serializers. The arguments are the brokers, the registry, and
the folder of the code that protoc has generated."""
import json
import sys

from adapter import serve
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import (
    Schema,
    SchemaReference,
    SchemaRegistryClient,
    header_schema_id_serializer,
)
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import json_format, message_factory

TIMEOUT_SECONDS = 50

bootstrap, url, generated = sys.argv[1:]
sys.path.append(generated)
from shop import order_pb2


def message_class(sample):
    return message_factory.GetMessageClass(order_pb2.DESCRIPTOR.pool.FindMessageTypeByName(sample["message"]))


def serializer(sample, topic, registry, conf):
    if sample["type"] == "PROTOBUF":
        message = message_class(sample)
        serialize = ProtobufSerializer(message, registry, conf)
        return lambda value, context: serialize(json_format.ParseDict(value, message()), context)
    references = []
    for name, schema in sample["references"].items():
        subject = f"{topic}.{name}"
        registered = registry.register_schema_full_response(subject, Schema(json.dumps(schema), sample["type"]))
        references.append(SchemaReference(name, subject, registered.version))
    schema = Schema(json.dumps(sample["schema"]), sample["type"], references)
    if sample["type"] == "JSON":
        return JSONSerializer(schema, registry, conf=conf)
    # This serializer takes a primitive schema only as text.
    serialize = AvroSerializer(registry, schema if references else schema.schema_str, conf=conf)
    return lambda value, context: serialize(value.encode() if sample["schema"] == "bytes" else value, context)


def deserializer(sample, registry):
    if sample["type"] == "PROTOBUF":
        deserialize = ProtobufDeserializer(message_class(sample), schema_registry_client=registry)
        return lambda *record: json_format.MessageToDict(deserialize(*record))
    if sample["type"] == "JSON":
        return JSONDeserializer(None, schema_registry_client=registry)
    deserialize = AvroDeserializer(registry)
    return (lambda *record: deserialize(*record).decode()) if sample["schema"] == "bytes" else deserialize


class Session:
    def __init__(self):
        self.producer = Producer({"bootstrap.servers": bootstrap})

    def write(self, sample, topic, placement):
        conf = {"schema.id.serializer": header_schema_id_serializer} if placement == "header" else {}
        serialize = serializer(sample, topic, SchemaRegistryClient({"url": url}), conf)
        errors = []
        for value in sample["values"]:
            context = SerializationContext(topic, MessageField.VALUE, [])
            data = serialize(value, context)
            self.producer.produce(topic, data, headers=context.headers, on_delivery=lambda e, _: errors.append(e))
        if self.producer.flush(TIMEOUT_SECONDS) > 0 or any(errors):
            raise RuntimeError(f"the records were not delivered: {errors}")

    def read(self, sample, topic):
        deserialize = deserializer(sample, SchemaRegistryClient({"url": url}))
        consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic, "enable.auto.commit": False})
        try:
            consumer.assign([TopicPartition(topic, 0, 0)])
            return [
                deserialize(record.value(), SerializationContext(topic, MessageField.VALUE, record.headers()))
                for record in consumer.consume(len(sample["values"]), TIMEOUT_SECONDS)
            ]
        finally:
            consumer.close()


serve(Session())
