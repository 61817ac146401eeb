"""`sum` and `revenue` of topologies.ts. Arguments: BOOTSTRAP DIRECTORY NAME KIND. It runs until it is killed."""
import json
import sys

from confluent_kafka import Consumer, TopicPartition
from quixstreams import Application
from quixstreams.dataframe.windows import Sum

bootstrap, directory, name, kind = sys.argv[1:]


def add(order, state):
    cents = state.get("sum", {"cents": 0})["cents"] + order["cents"]
    state.set("sum", {"cents": cents, "note": order.get("note", "")})
    return {"cents": cents}


def read_countries():
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "countries", "enable.auto.commit": False})
    partition = TopicPartition("countries", 0, 0)
    consumer.assign([partition])
    records = consumer.consume(consumer.get_watermark_offsets(partition)[1])
    consumer.close()
    return {record.key().decode(): json.loads(record.value()) for record in records}


app = Application(
    broker_address=bootstrap,
    consumer_group=name,
    state_dir=directory,
    auto_offset_reset="earliest",
    processing_guarantee="exactly-once",
    commit_interval=0.1,
    consumer_poll_timeout=0.1,
)
orders = app.dataframe(app.topic(f"{name}-orders", timestamp_extractor=lambda order, *_: order["placedAt"]))
if kind == "sum":
    results = orders.apply(add, stateful=True)
else:
    countries = read_countries()
    grouped = orders.group_by(lambda order: countries[order["customer"]].encode(), name="grouped")
    results = grouped.tumbling_window(60_000, grace_ms=10_000).agg(cents=Sum("cents")).final(closing_strategy="partition")
results.to_topic(app.topic(f"{name}-out"))
app.run()
