from itertools import groupby

from confluent_kafka import Consumer, KafkaException
from group_member import bootstrap, group, read, say, stays, topic, uncommitted
from secured import librdkafka

consumer = Consumer({
    "bootstrap.servers": bootstrap, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False,
    "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000, "partition.assignment.strategy": "range", **librdkafka})


def assigned(_, partitions):
    say("assigned", [partition.partition for partition in partitions])


def revoked(_, partitions):
    say("revoked", [partition.partition for partition in partitions])


consumer.subscribe([topic], on_assign=assigned, on_revoke=revoked, on_lost=revoked)
while stays():
    records = [record for record in consumer.consume(50, 0.1) if not record.error()]
    for partition, some in groupby(sorted(records, key=lambda record: record.partition()), lambda record: record.partition()):
        offsets = [record.offset() for record in some]
        read(partition, offsets[0], offsets[-1])
    if records:
        try:
            consumer.commit(asynchronous=False)
        except KafkaException as error:
            uncommitted(error)
consumer.close()
