package out

import (
	"lockcheck/checker"
	results "lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// Result types, which are defined in lockcheck/checker/report.
type (
	Altered        = results.Altered
	Axis           = results.Axis
	Branches       = results.Branches
	Budgets        = results.Budgets
	Change         = results.Change
	Config         = results.Config
	Counterfactual = results.Counterfactual
	Duration       = results.Duration
	Effect         = results.Effect
	Explanation    = results.Explanation
	Fault          = results.Fault
	FaultSet       = results.FaultSet
	FaultSets      = results.FaultSets
	Instead        = results.Instead
	Knower         = results.Knower
	Map            = results.Map
	MapCell        = results.MapCell
	Margin         = results.Margin
	Meaning        = results.Meaning
	Model          = results.Model
	Origin         = results.Origin
	Owners         = results.Owners
	Param          = results.Param
	Place          = results.Place
	Refusal        = results.Refusal
	Remedy         = results.Remedy
	RepairSet      = results.RepairSet
	Repairs        = results.Repairs
	Report         = results.Report
	Stretch        = results.Stretch
	Threshold      = results.Threshold
	Use            = results.Use
)

// Constants of the result types.
const (
	AnyNumber   = results.AnyNumber
	Cover       = results.Cover
	Replayed    = results.Replayed
	Simulated   = results.Simulated
	Stepped     = results.Stepped
	Unknown     = results.Unknown
	Service     = results.Service
	Client      = results.Client
	Storage     = results.Storage
	Network     = results.Network
	Environment = results.Environment
	History     = results.History
	Node        = results.Node
	Enough      = results.Enough
	Part        = results.Part
	Mends       = results.Mends
	Useless     = results.Useless
	Unclear     = results.Unclear
	NoEffect    = results.NoEffect
	Harms       = results.Harms
	Helps       = results.Helps
	NotKnown    = results.NotKnown
)

var bigNumber, exactSeconds = results.BigNumber, results.ExactSeconds

// OwnersOf returns the party that each state variable belongs to.
func OwnersOf(m *murphi.Model) Owners { return results.OwnersOf(m) }

// LimitText says why a search ended early.
func LimitText(l *checker.Limit) string { return results.LimitText(l) }

// Number formats n with commas between thousands.
func Number(n int64) string { return results.Number(n) }

// ExactDuration formats a duration or rate without rounding.
func ExactDuration(d murphi.DurationSetting) string { return results.ExactDuration(d) }
