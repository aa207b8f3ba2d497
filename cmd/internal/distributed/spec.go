package distributed

import (
	"encoding/json"
	"fmt"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/visited"
)

// A spec is a plan as it is sent to workers, which cannot read the user's files.
type spec struct {
	Name, File string
	Files      map[string][]byte // empty for a library protocol
	Settings   string            // what the request resolved to on the driver
	request.Request
}

func encodePlan(p *plan.Plan, limits request.Limits) ([]byte, error) {
	s := spec{Name: p.Target.Name, File: p.Target.File, Files: map[string][]byte{}, Request: p.Request}
	s.Limits, s.Settings = limits, settingsOf(p)
	s.ShortAdvice = false // workers give no advice, and a run may be resumed with another format
	for _, source := range p.Target.Peek().Sources {
		if p.Target.Entry == nil && !source.Library {
			s.Files[source.Name] = []byte(source.Text)
		}
	}
	return json.Marshal(s)
}

func settingsOf(p *plan.Plan) string {
	text := fmt.Sprintf("%s %+q %+q %s", p.Deadlock, p.Properties, p.Settings.Params, p.Settings.Faults)
	if p.Request.Timed {
		for _, d := range p.Settings.Durations {
			text += fmt.Sprintf(" %s=%s", d.Flag, d.Value)
		}
	}
	return text
}

// loadPlan reads a spec and compiles it.
func loadPlan(b visited.Bucket, name string) (*plan.Plan, error) {
	data, err := b.Get(name)
	if err != nil {
		return nil, err
	}
	var s spec
	if err := json.Unmarshal(data, &s); err != nil {
		return nil, err
	}
	s.Config, s.ConfigFiles, s.RunDir, s.Resume = "", nil, "", false // a spec must not name files on a worker
	t, err := s.target()
	if err != nil {
		return nil, err
	}
	p, err := verdict.Plan(t, s.Request)
	if err != nil {
		return nil, err
	}
	if got := settingsOf(p); got != s.Settings { // its verdict would be about another check
		return nil, &checker.InternalError{Model: s.Name, Reason: fmt.Sprintf("a worker has the settings %s, the driver %s", got, s.Settings)}
	}
	return p, p.Compile()
}

func (s *spec) target() (*plan.Target, error) {
	if len(s.Files) == 0 {
		return plan.Library(s.Name)
	}
	files := fstest.MapFS{}
	for name, data := range s.Files {
		files[name] = &fstest.MapFile{Data: data}
	}
	return plan.FromFS(files, s.File), nil
}
