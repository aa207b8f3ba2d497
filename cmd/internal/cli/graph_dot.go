package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"time"

	"lockcheck/cmd/internal/stategraph"
)

// dotTimeout ends a layout that is slow although its graph is within the limits on size.
const dotTimeout = time.Minute

// RunGraphviz converts DOT to a picture.
func RunGraphviz(ctx context.Context, source io.Reader, format string) (*bytes.Buffer, error) {
	ctx, cancel := context.WithTimeout(ctx, dotTimeout)
	defer cancel()
	var picture, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "dot", "-T"+format)
	cmd.Stdin = source
	cmd.Stdout = &picture
	cmd.Stderr = &stderr
	cmd.WaitDelay = time.Second // if dot is a wrapper script, its child keeps the pipes open

	err := cmd.Run()
	switch {
	case err == nil:
		return &picture, nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, errors.New("dot did not lay out the graph within a minute; use --what depth, or --format dot and run it yourself")
	case ctx.Err() != nil:
		return nil, stategraph.ErrInterrupted
	case strings.Contains(stderr.String(), `Layout type: "nop" not recognized`):
		return nil, errors.New("this view needs Graphviz's neato plugin; install it (a package such as libgvplugin-neato-layout8), or use --format dot")
	default:
		return nil, fmt.Errorf("dot: %w: %s", err, strings.TrimSpace(stderr.String()))
	}
}
