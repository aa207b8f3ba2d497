package cli_test

import (
	"os"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

func TestMisreadFlagGetsOneLine(t *testing.T) {
	t.Chdir(t.TempDir())
	for command, want := range map[string]string{
		"check lease --workers 3":                             "give --clients",
		"compare lease --faults none --workers 3":             "give --clients",
		"check lease --workers 2":                             "",
		"check lease --workers 3 --clients 2":                 "",
		"compare lease --faults none --workers 3 --clients 2": "",
		"check lease --workers 3 --quiet":                     "",
		"check lease --output json":                           "give --format json",
		"check lease --output json --format json":             "",
		"graph lease -o png":                                  "give --format png",
		"compare lease --faults none -o md":                   "give --format md",
	} {
		got := clitest.Run(t, strings.Fields(command)...)
		got.Err = strings.TrimSuffix(got.Err, "In these checks, lease is SAFE.\n") // of a table in a file
		isAsWanted := got.Err == ""
		if want != "" {
			isAsWanted = strings.HasSuffix(got.Err, want+"\n") && strings.Count(got.Err, "\n") == 1
		}
		if got.Exit != cli.ExitOK || !isAsWanted {
			t.Errorf("%s: exit status %d, %q; want %q", command, got.Exit, got.Err, want)
		}
	}
	if _, err := os.Stat("png"); err != nil {
		t.Error(err)
	}
}

func TestRenewedLeaseNamesTheOptionForAFixedOne(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for flags, want := range map[string]bool{"--ttl 10s": true, "--lease-time 10s": false, "--lockWatchdogTimeout 10000": false, "--ttl 10s --renewal off": false} {
		got := clitest.Run(t, strings.Fields("check redisson --faults none --brief "+flags)...)
		if strings.Contains(got.Out, "give --lease-time") != want {
			t.Errorf("%s: %+v", flags, got)
		}
	}
}
