apiVersion: v2
name: moldau
description: A Moldau cluster, which speaks Apache Kafka's protocol, as one StatefulSet without an operator
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.27.0-0"
keywords: [kafka, event-streaming]
