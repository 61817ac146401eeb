"""The security settings of the Python clients; see ../secured.ts."""
import os

directory = os.environ.get("CONFORMANCE_SECURED")
librdkafka = {}
kafka_python = {}
if directory:
    with open(f"{directory}/security/kcat.conf") as lines:
        librdkafka = dict(line.strip().split("=", 1) for line in lines)
    kafka_python = {
        "security_protocol": "SASL_SSL", "sasl_mechanism": "SCRAM-SHA-512", "ssl_cafile": librdkafka["ssl.ca.location"],
        "sasl_plain_username": "admin", "sasl_plain_password": librdkafka["sasl.password"]}
