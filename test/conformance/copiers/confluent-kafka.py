"""A transactional copier on librdkafka; see copier.ts."""
import random
import signal
import sys

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer
from secured import librdkafka

bootstrap, name, source, target = sys.argv[1:5]
# send_offsets_to_transaction can hang after the group coordinator fails (docs/concepts/kafka-compatibility.md). The
# alarm then ends the process.
HANGS_AFTER_S = 15


def run():
    consumer = Consumer({
        "bootstrap.servers": bootstrap, "group.id": name, "auto.offset.reset": "earliest", "enable.auto.commit": False,
        "isolation.level": "read_committed", "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000, **librdkafka})
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": name, "transaction.timeout.ms": 30000, **librdkafka})
    try:
        producer.init_transactions(30)
        consumer.subscribe([source])
        while True:
            records = [record for record in consumer.consume(500, 0.2) if not record.error()]
            if not records:
                continue
            producer.begin_transaction()
            for record in records:
                producer.produce(target, record.value(), record.key(), record.partition())
            offsets = consumer.position(consumer.assignment())
            signal.alarm(HANGS_AFTER_S)
            try:
                producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), 30)
            finally:
                signal.alarm(0)
            if random.random() < 0.1:
                raise KafkaException(KafkaError(KafkaError._APPLICATION, "intentional abort", txn_requires_abort=True))
            producer.commit_transaction(30)
    except KafkaException as error:
        print("retrying after:", error, file=sys.stderr, flush=True)
        if error.args[0].txn_requires_abort():
            producer.abort_transaction(30)
    finally:
        consumer.close()


while True:
    try:
        run()
    except KafkaException as error:
        print("retrying after:", error, file=sys.stderr, flush=True)
