package render

import (
	"encoding/json"
	"io"
	"slices"
	"strings"

	"lockcheck/cmd/lockcheck-live/internal/explore"
)

const schema = "lockcheck/live-test/v1"

type (
	jsonResult struct {
		Schema     string         `json:"schema"`
		Verdict    string         `json:"verdict"`
		Command    []string       `json:"command"`
		Server     string         `json:"server"`
		LeaseMS    int64          `json:"lease_ms"`
		Seconds    float64        `json:"seconds"`
		Schedules  []string       `json:"schedules"`
		NotReached []string       `json:"not_reached"`
		Takeovers  int            `json:"takeovers"`
		Retries    int            `json:"retries"`
		Notes      []string       `json:"notes"`
		Properties []jsonProperty `json:"properties"`
	}
	jsonProperty struct {
		Name      explore.Property `json:"name"`
		Status    explore.Status   `json:"status"`
		Reason    string           `json:"reason,omitempty"`
		Violation *jsonViolation   `json:"violation,omitempty"`
	}
	jsonViolation struct {
		Summary   string     `json:"summary"`
		Schedule  string     `json:"schedule"`
		Replay    string     `json:"replay"`
		OverlapMS int64      `json:"overlap_ms,omitempty"`
		Steps     []jsonStep `json:"steps"`
	}
	jsonStep struct {
		AtMS   int64  `json:"at_ms"`
		Client string `json:"client"`
		Text   string `json:"text"`
		Fault  string `json:"fault,omitempty"`
	}
)

// JSON writes the whole result, including the violations that are allowed.
func JSON(w io.Writer, r *Report) error {
	result := jsonResult{
		Schema: schema, Verdict: strings.ToLower(string(r.Verdict())), Command: r.Options.Command, Server: r.Server,
		LeaseMS: r.Options.Lease.Milliseconds(), Seconds: float64(r.Elapsed.Milliseconds()) / 1000,
		Schedules: names(r.Ran), NotReached: names(r.NotReached), Takeovers: r.Takeovers, Retries: r.Retries,
		Notes: r.caveats(),
	}
	for _, f := range r.Findings {
		p := jsonProperty{Name: f.Property, Status: f.Status, Reason: f.Reason}
		if v := f.Violation; v != nil {
			p.Violation = &jsonViolation{Summary: v.Summary, Schedule: v.Schedule.String(), Replay: r.replay(f), OverlapMS: v.Overlap.Milliseconds()}
			unlisted := slices.Clone(v.Scripts)
			for _, s := range v.Steps {
				unlisted = slices.DeleteFunc(unlisted, func(script explore.Script) bool {
					first := strings.Contains(s.Text, script.Name)
					if first {
						s.Text += "\n" + script.Name + " is\n" + script.Source
					}
					return first
				})
				p.Violation.Steps = append(p.Violation.Steps, jsonStep{s.At.Milliseconds(), s.Client, s.Text, s.Fault})
			}
		}
		result.Properties = append(result.Properties, p)
	}
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}

func names(schedules []explore.Schedule) []string {
	all := []string{}
	for _, s := range schedules {
		all = append(all, s.String())
	}
	return all
}
