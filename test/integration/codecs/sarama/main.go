// Produces the records on standard input with Sarama. The arguments are the broker, the topic and the codec.
package main

import (
	"encoding/json"
	"os"

	"github.com/IBM/sarama"
)

type record struct {
	Key   []byte
	Value []byte
}

func main() {
	var records []record
	check(json.NewDecoder(os.Stdin).Decode(&records))
	config := sarama.NewConfig()
	config.Version = sarama.V3_0_0_0
	config.Producer.Return.Successes = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Flush.Messages = len(records)
	config.Producer.Flush.Frequency = config.Producer.Timeout
	check(config.Producer.Compression.UnmarshalText([]byte(os.Args[3])))
	producer, err := sarama.NewSyncProducer([]string{os.Args[1]}, config)
	check(err)
	messages := make([]*sarama.ProducerMessage, len(records))
	for i, one := range records {
		messages[i] = &sarama.ProducerMessage{
			Topic: os.Args[2], Key: sarama.ByteEncoder(one.Key), Value: sarama.ByteEncoder(one.Value),
		}
	}
	check(producer.SendMessages(messages))
	check(producer.Close())
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
