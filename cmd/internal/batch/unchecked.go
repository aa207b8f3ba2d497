package batch

import (
	"fmt"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify"
)

// UncheckedJobs follows [Batch.Validate]. Where several checks divide the same files among them,
// it names each job with a value that none of them reads, as one that was added later has.
func (b *Batch) UncheckedJobs() (warnings []string) {
	read := map[report.Place]bool{}
	for _, j := range b.jobs {
		if j.resolved != nil {
			for _, s := range j.resolved.Sources {
				read[report.Place{File: s.File, Line: s.Line}] = true
			}
		}
	}
	sharing := map[string]int{}
	for _, j := range b.jobs {
		c := &b.checks[j.checks[0]]
		req, selects := c.Request, false
		req.ConfigFiles = nil
		for _, f := range c.Request.ConfigFiles {
			f = verify.SplitConfig(f)
			req.ConfigFiles, selects = append(req.ConfigFiles, verify.ConfigFile{Name: f.Name}), selects || f.Selector != ""
		}
		if !selects || j.resolved == nil {
			continue
		}
		req.ConfigFiles = slices.CompactFunc(req.ConfigFiles, func(a, b verify.ConfigFile) bool { return a.Name == b.Name })
		id := fmt.Sprint(c.Protocol.Text, req.ConfigFiles)
		sharing[id]++
		if sharing[id] != 2 {
			continue
		}
		t, _ := b.planner.target(c) // it has resolved the check
		jobs, _ := t.Jobs(req)      // without the selectors, the files need not be valid
		for _, job := range jobs {
			req.ConfigFiles = job.ConfigFiles
			resolved, _ := t.Resolve(req)
			for _, s := range resolved.Sources {
				if at := (report.Place{File: s.File, Line: s.Line}); !read[at] {
					read[at] = true
					warnings = append(warnings, fmt.Sprintf("%s:%d: no check reads %s (%s); add one with %s",
						s.File, s.Line, phrase.Quote(s.Key), job.Name, configKey(c.At, arguments(job.ConfigFiles))))
				}
			}
		}
	}
	return warnings
}

func arguments(files []verify.ConfigFile) (names []string) {
	for _, f := range files {
		names = append(names, f.String())
	}
	return names
}
