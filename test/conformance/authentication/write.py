"""Authenticates and produces four records a second: CLIENT BOOTSTRAP TOPIC VALUE MECHANISM USER PASSWORD RECORDS TOKEN_URL."""
import logging
import os
import sys
import time

client, bootstrap, topic, value, mechanism, user, password, records, token_url = sys.argv[1:]


def give_up(why):
    print(why, file=sys.stderr, flush=True)
    os._exit(1)


def with_librdkafka():
    from confluent_kafka import Producer

    login = {'sasl.username': user, 'sasl.password': password}
    if mechanism == 'OAUTHBEARER':
        login = {
            'sasl.oauthbearer.method': 'oidc',
            'sasl.oauthbearer.token.endpoint.url': token_url,
            'sasl.oauthbearer.client.id': user,
            'sasl.oauthbearer.client.secret': password,
        }
    settings = {'bootstrap.servers': bootstrap, 'security.protocol': 'SASL_PLAINTEXT', 'sasl.mechanism': mechanism}
    producer = Producer({**settings, **login, 'enable.idempotence': True, 'error_cb': give_up, 'log_level': 0})
    for _ in range(int(records)):
        producer.produce(topic, value, on_delivery=lambda error, _: error and give_up(error))
        producer.flush()
        time.sleep(0.25)


class ExitOnAuthenticationFailure(logging.Handler):
    """kafka-python only logs a failed authentication, and retries until its timeout. This handler exits instead."""

    def emit(self, record):
        if 'Authentication failed' in record.getMessage() or 'Error receiving reply' in record.getMessage():
            give_up(record.getMessage())


def with_kafka_python():
    from kafka import KafkaProducer

    logging.getLogger('kafka').addHandler(ExitOnAuthenticationFailure(logging.WARNING))
    producer = KafkaProducer(
        bootstrap_servers=bootstrap.split(','),
        security_protocol='SASL_PLAINTEXT',
        sasl_mechanism=mechanism,
        sasl_plain_username=user,
        sasl_plain_password=password,
        acks='all',
    )
    producer.send(topic, value.encode()).get(30)
    producer.close()


with_librdkafka() if client == 'librdkafka' else with_kafka_python()
