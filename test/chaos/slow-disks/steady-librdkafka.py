"""Writes and commits offsets with librdkafka's default settings. steady-clients.ts describes the output."""
import itertools
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

bootstrap, topic, partitions, groups = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
producer = Producer({'bootstrap.servers': bootstrap})
consumers = [Consumer({'bootstrap.servers': bootstrap, 'group.id': f'librdkafka-{i}'}) for i in range(groups)]


def write(number):
    errors = []
    producer.produce(topic, b'librdkafka', partition=number % partitions, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if errors[0] is not None:
        raise KafkaException(errors[0])


def commit(number):
    [result] = consumers[number % groups].commit(offsets=[TopicPartition(topic, 0, number)], asynchronous=False)
    if result.error is not None:
        raise KafkaException(result.error)


def repeat(request):
    try:
        for number in itertools.count():
            start = time.monotonic()
            request(number)
            sys.stdout.write(f'{request.__name__} {round((time.monotonic() - start) * 1000)}\n')
            time.sleep(0.05)
    except Exception as error:
        sys.stdout.write(f'failed {request.__name__}: {error}\n')


threading.Thread(target=repeat, args=[write]).start()
repeat(commit)
