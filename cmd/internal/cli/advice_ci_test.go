//go:build ci

package cli

import (
	"strings"
	"testing"
)

func TestEveryRecommendationPassesCheck(t *testing.T) {
	for product := range strings.FieldsSeq("etcd-go curator kazoo redisson bullmq patroni dynamodb") {
		t.Run(product, func(t *testing.T) { followRecommendation(t, product, "--pause 20s --outage 60s") })
	}
	followRecommendation(t, "consul-go", "--pause 2s --max-failover 40s")
}
