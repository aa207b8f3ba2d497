//go:build ci

package manualcheck

import (
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
)

func TestReadmePicture(t *testing.T) {
	compareDrawing(t, "../../../docs/race.svg", clitest.Run(t, "graph", "ttl", "--format", "dot").Out)
}
