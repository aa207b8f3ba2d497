package jsonout

import "lockcheck/checker/report"

type (
	jsonAvailability struct {
		Gap          *string    `json:"gap"`
		Failing      *jsonLimit `json:"outage_failing,omitempty"`
		Hanging      *jsonLimit `json:"outage_hanging,omitempty"`
		Silent       *jsonLimit `json:"outage_silent,omitempty"`
		LostResponse *jsonLimit `json:"outage_lost_response,omitempty"`
		Shortest     *string    `json:"failover_shortest"`
		Longest      *string    `json:"failover_longest"`
		RenewedBy    string     `json:"leases_renewed_by,omitempty"`
		Assumptions  []string   `json:"assumptions"`

		Waits       []jsonWait       `json:"waits,omitempty"`
		OwnRetry    bool             `json:"plus_own_retry,omitempty"`
		Shortenings []jsonShortening `json:"shortenings,omitempty"`
	}
	jsonWait struct {
		After    []report.Stop `json:"after"`
		Shortest string        `json:"shortest,omitempty"`
		Longest  string        `json:"longest,omitempty"`
		Plus     string        `json:"plus,omitempty"`
		Never    bool          `json:"until_deleted,omitempty"`
		Unknown  string        `json:"unknown,omitempty"`
	}
	jsonShortening struct {
		After  []report.Stop `json:"after"`
		Option string        `json:"option"`
		To     string        `json:"to,omitempty"`
		Price  string        `json:"price,omitempty"`
	}
	jsonConcession struct {
		Headroom  bool         `json:"without_headroom"`
		Partition bool         `json:"unsafe_in_partition"`
		Settings  []jsonOption `json:"settings"`
		Command   string       `json:"command"`

		NoLongerSurvived []string `json:"no_longer_survived,omitempty"`
	}
	jsonRecommendation struct {
		Options      *string           `json:"options"`
		Command      *string           `json:"command"`
		Obstacle     *string           `json:"obstacle"`
		Caution      *string           `json:"caution"`
		Conflict     bool              `json:"conflict"`
		Complete     bool              `json:"complete"`
		Availability *jsonAvailability `json:"availability,omitempty"`

		ModelOnly        bool         `json:"model_only"`
		Keep             bool         `json:"keep"`
		Trade            bool         `json:"trade"`
		Partition        bool         `json:"partition"`
		Headroom         int          `json:"headroom_percent"`
		Settings         []jsonOption `json:"settings"`
		Figures          []jsonFigure `json:"figures"`
		NoLongerSurvived []string     `json:"no_longer_survived"`
		Varied           []string     `json:"varied"`
		Fixed            []string     `json:"not_varied"`
		Remedy           *string      `json:"remedy"`
		Risks            []jsonRisk   `json:"risks"`

		Concession          *jsonConcession `json:"concession,omitempty"`
		ConcessionUndecided bool            `json:"concession_undecided,omitempty"`
	}
	jsonOption struct {
		Name     string  `json:"name"`
		Flag     *string `json:"flag"`
		Before   string  `json:"before"`
		InEffect string  `json:"in_effect,omitempty"`
		After    string  `json:"after"`
		Unit     *string `json:"unit"`
		Note     *string `json:"note"`
	}
	jsonFigure struct {
		Figure    string            `json:"figure"`
		Partition bool              `json:"partition"`
		Kind      report.OutageKind `json:"outage_kind,omitempty"`
		Before    *string           `json:"before"`
		After     *string           `json:"after"`
		Worse     bool              `json:"worse"`
	}
	jsonRisk struct {
		Kind   report.OutageKind `json:"kind"`
		From   string            `json:"from"`
		Option *string           `json:"option"`
		Text   string            `json:"text"`
	}
)

func availabilityOf(a *report.Availability) *jsonAvailability {
	if a == nil {
		return nil
	}
	j := &jsonAvailability{
		Gap: Optional(a.Gap), Shortest: Optional(a.Shortest), Longest: Optional(a.Longest), RenewedBy: a.RenewedBy,
		Assumptions: append([]string{}, a.Assumptions...), OwnRetry: a.OwnRetry,
	}
	for _, w := range a.Waits {
		j.Waits = append(j.Waits, jsonWait{w.After, w.Shortest, w.Longest, w.Plus, w.Never, w.Unknown})
	}
	for _, s := range a.Shortenings {
		j.Shortenings = append(j.Shortenings, jsonShortening{s.After, s.Option, s.To, s.Price})
	}
	if a.Gap == "" {
		j.Failing = jsonLimitOf(&a.Failing)
		j.Hanging = jsonLimitOf(&a.Hanging)
		j.Silent = jsonLimitOf(&a.Silent)
		j.LostResponse = jsonLimitOf(&a.LostResponse)
	}
	return j
}

func recommendationOf(r *report.Recommendation) *jsonRecommendation {
	if r == nil {
		return nil
	}
	j := &jsonRecommendation{
		Options: Optional(r.Options), Command: Optional(r.Command), Obstacle: Optional(r.Obstacle), Caution: Optional(r.Caution),
		Conflict: r.Conflict, Complete: !r.Undecided, Availability: availabilityOf(r.Availability),
		ModelOnly: r.ModelOnly, Keep: r.Keep, Trade: r.Trade, Partition: r.Partition, Headroom: report.HeadroomPercent,
		Settings: optionsOf(r.Settings), Figures: []jsonFigure{}, NoLongerSurvived: append([]string{}, r.NoLongerSurvived...),
		Varied: append([]string{}, r.Varied...), Fixed: append([]string{}, r.Fixed...), Remedy: Optional(r.Remedy.Advice), Risks: risksOf(r.Risks),
	}
	j.ConcessionUndecided = r.ConcessionUndecided
	if c := r.Concession; c != nil {
		j.Concession = &jsonConcession{c.Headroom, c.Partition, optionsOf(c.Settings), c.Command, c.NoLongerSurvived}
	}
	for _, f := range r.Figures {
		j.Figures = append(j.Figures, jsonFigure{f.Figure, f.Partition, f.Kind, Optional(f.Before), Optional(f.After), f.Worse})
	}
	return j
}

func optionsOf(settings []report.OptionChange) []jsonOption {
	all := []jsonOption{}
	for _, o := range settings {
		all = append(all, jsonOption{o.Name, Optional(o.Flag), o.Before, o.InEffect, o.After, Optional(o.Unit), Optional(o.Note)})
	}
	return all
}

func risksOf(risks []report.OutageRisk) []jsonRisk {
	all := []jsonRisk{}
	for _, r := range risks {
		all = append(all, jsonRisk{r.Kind, r.From, Optional(r.Option), r.String()})
	}
	return all
}
