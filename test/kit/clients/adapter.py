"""Implements the line protocol of adapter-session.ts: one call per line, and one response line for each."""
import base64
import json
import os
import sys


def from_text(text):
    return None if text is None else base64.b64decode(text)


def to_text(data):
    return None if data is None else base64.b64encode(data).decode()


def sent(record):
    """Returns a record's key, value, headers and timestamp in the types that the clients accept."""
    headers = [(name, from_text(value)) for name, value in record["headers"]]
    return from_text(record["key"]), from_text(record["value"]), headers, record.get("timestamp")


def read(partition, offset, timestamp, key, value, headers):
    return {
        "partition": partition,
        "offset": offset,
        "timestamp": timestamp,
        "key": to_text(key),
        "value": to_text(value),
        "headers": [(name, to_text(data)) for name, data in headers or []],
    }


def serve(session):
    """Dispatches each call to a method of `session`. Whatever libraries print goes to stderr."""
    responses = os.fdopen(os.dup(1), "w", buffering=1)
    os.dup2(2, 1)
    for line in sys.stdin:
        name, *arguments = json.loads(line)
        try:
            response = {"result": getattr(session, name)(*arguments)}
        except Exception as error:  # the caller reports every error
            response = {"error": f"{type(error).__name__}: {error}"}
        responses.write(json.dumps(response) + "\n")
