package engine

import (
	"strings"
	"testing"
)

// On the command line and in a suite, --renew alone turns on renewal. In a form it does not.
func TestExportsRepeatTheCheckOfTheForm(t *testing.T) {
	setup := Setup{Protocol: "ttl", Params: map[string]string{"renew": "10s"}, Faults: "none"}
	script := read("none")
	for want, request := range map[string]ExportRequest{
		`renewal: "off"`: {Setup: setup, Format: "suite"},
		"--renewal off":  {Setup: setup, Format: "md"},
	} {
		if file := askFor[File](t, "export", request); !strings.Contains(file.Text, want) {
			t.Errorf("%s lacks %s:\n%s", file.Name, want, file.Text)
		}
	}

	played, err := new(Engine).perform(&setup, &script)
	if err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{played.report.Command, askFor[Tolerances](t, "tolerances", CheckRequest{Setup: setup}).Command} {
		if !strings.Contains(command, "--renewal off") {
			t.Errorf("%s turns on renewal", command)
		}
	}
}
