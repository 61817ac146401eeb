//go:build functional

// Connects Sarama's functional tests to the cluster of proxied-cluster.ts. sarama-build.ts copies this file into the module.
package sarama

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"

	"github.com/IBM/sarama/internal/toxiproxy"
)

// setupToxiProxies looks up the proxies of the three nodes, which already run.
func setupToxiProxies(env *testEnvironment, endpoint string) error {
	env.ToxiproxyClient = toxiproxy.NewClient(endpoint)
	env.Proxies = map[string]*toxiproxy.Proxy{}
	for _, name := range []string{"kafka1", "kafka2", "kafka3"} {
		proxy, err := env.ToxiproxyClient.Proxy(name)
		if err != nil {
			return err
		}
		env.Proxies[name] = proxy
		env.KafkaBrokerAddrs = append(env.KafkaBrokerAddrs, proxy.ListenAddr)
	}
	return nil
}

func startDockerTestBroker(_ context.Context, id int32) error {
	_, err := controlNode(id, "start")
	return err
}

func stopDockerTestBroker(_ context.Context, id int32) error {
	_, err := controlNode(id, "stop")
	return err
}

// controlNode starts or stops a node, or returns its log.
func controlNode(id int32, action string) ([]byte, error) {
	response, err := http.Post(fmt.Sprintf("%s/%d/%s", os.Getenv("NODE_CONTROL_ADDR"), id, action), "", nil)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s of node %d: %s", action, id, body)
	}
	return body, err
}

// withCauses adds the first cause to an error of AsyncProducer.Close, whose own text only counts the failed messages.
func withCauses(err error) error {
	var failures ProducerErrors
	if !errors.As(err, &failures) {
		return err
	}
	first := failures[0]
	origin := "no error code from a broker"
	var code KError
	if errors.As(first.Err, &code) {
		origin = fmt.Sprintf("error code %d", int16(code))
	}
	return fmt.Errorf("%w First: partition %d, %d retries, %s: %w", err, first.Msg.Partition, first.Msg.retries, origin, first.Err)
}
