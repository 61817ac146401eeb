"""A share consumer of librdkafka that follows the rules in share-workers.ts. Arguments: bootstrap, group, topic."""

import signal
import sys

from confluent_kafka import AcknowledgeType, ShareConsumer


def type_of(number, count):
    if number % 100 == 7:
        return AcknowledgeType.REJECT
    return AcknowledgeType.RELEASE if number % 100 == 3 and count == 1 else AcknowledgeType.ACCEPT


bootstrap, group, topic = sys.argv[1:]
settings = {"bootstrap.servers": bootstrap, "group.id": group, "share.acknowledgement.mode": "explicit"}
with ShareConsumer(settings) as consumer:
    consumer.subscribe([topic])
    while True:
        for message in consumer.poll(0.2):
            number, count = int(message.value()), message.delivery_count()
            print(number, count, flush=True)
            if number < 0:
                signal.pause()
            consumer.acknowledge(message, type_of(number, count))
