import json
import sys

from adapter import read, sent, serve
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import (
    AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewPartitions, NewTopic, ResourceType)

settings = {"bootstrap.servers": sys.argv[1]}


def wait(futures):
    return [future.result(30) for future in futures.values()]


class Session:
    def __init__(self):
        self.admin = AdminClient(settings)
        self.pouring, self.failed, self.poured, self.transmitted = None, [], 0, 0
        self.consumer = Consumer({**settings, "group.id": "unused", "enable.auto.commit": False})

    def createTopic(self, topic, partitions, configs):
        wait(self.admin.create_topics([NewTopic(topic, partitions, 3, config=configs)]))

    def deleteTopic(self, topic):
        wait(self.admin.delete_topics([topic]))

    def addPartitions(self, topic, total):
        wait(self.admin.create_partitions([NewPartitions(topic, total)]))

    def alterConfig(self, topic, name, value):
        entry = ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET)
        resource = ConfigResource(ResourceType.TOPIC, topic, incremental_configs=[entry])
        wait(self.admin.incremental_alter_configs([resource]))

    def describeConfig(self, topic, name):
        return wait(self.admin.describe_configs([ConfigResource(ResourceType.TOPIC, topic)]))[0][name].value

    def topics(self):
        return list(self.admin.list_topics(timeout=30).topics)

    def leaders(self, topic):
        partitions = self.admin.list_topics(topic, timeout=30).topics[topic].partitions
        return [partitions[number].leader for number in sorted(partitions)]

    def produce(self, topic, codec, records):
        producer = Producer({**settings, "compression.type": codec, "enable.idempotence": True})
        errors = []
        for record in records:
            key, value, headers, timestamp = sent(record)
            producer.produce(topic, value, key, record["partition"], timestamp=timestamp or 0, headers=headers,
                             on_delivery=lambda error, _: error and errors.append(str(error)))
        left = producer.flush(30)
        if errors or left:
            raise RuntimeError(f"{left} records left, errors {errors[:3]}")

    def pour(self, topic, first, count, delivery_ms):
        if self.pouring is None:
            timeout = {"delivery.timeout.ms": delivery_ms} if delivery_ms else {}
            self.pouring = Producer({**settings, **timeout, "enable.idempotence": True,
                                     "statistics.interval.ms": 1000, "stats_cb": self.keep_statistics})
        before = len(self.failed)
        for number in range(first, first + count):
            self.pouring.produce(topic, str(number), partition=number % 3, on_delivery=self.note_failure)
        self.pouring.flush()
        self.poured += count
        return self.failed[before:]

    def endPour(self):
        self.pouring.poll(2)  # waits for the final statistics
        return {"failed": len(self.failed), "retries": self.transmitted - self.poured}

    def note_failure(self, error, message):
        if error is not None:
            self.failed.append(int(message.value()))

    def keep_statistics(self, text):
        self.transmitted = json.loads(text)["txmsgs"]  # counts each retry of a record too

    def consume(self, topic, partition, count):
        self.consumer.assign([TopicPartition(topic, partition, 0)])
        records = []
        while len(records) < count:
            one = self.consumer.poll(30)
            if one is None or one.error():
                raise RuntimeError(f"{len(records)} of {count} records, then {one and one.error()}")
            records.append(read(partition, one.offset(), one.timestamp()[1], one.key(), one.value(), one.headers()))
        return records

    def readInGroup(self, topic, group, count):
        member = Consumer({**settings, "group.id": group, "auto.offset.reset": "earliest"})
        member.subscribe([topic])
        positions = []
        while len(positions) < count:
            one = member.poll(1.0)
            if one is not None and not one.error():
                positions.append({"partition": one.partition(), "offset": one.offset()})
        member.close()
        return positions

    def offsetAt(self, topic, partition, timestamp):
        return self.consumer.offsets_for_times([TopicPartition(topic, partition, timestamp)], 30)[0].offset


serve(Session())
