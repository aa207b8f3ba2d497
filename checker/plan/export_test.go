package plan

import (
	"context"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/internal/recent"
	"lockcheck/checker/request"
)

// The parts that tests need beside package plantest, which imports this one.

const (
	SharedStates = sharedStates
	SharedBytes  = sharedBytes
)

var (
	ShortcutBudget   = shortcutBudget
	WithProofClients = withProofClients
)

func Abstract(ctx context.Context, p *Plan, l request.Limits, res *checker.Result) error {
	return abstract(ctx, p, p.proofOptions(l), res)
}

func Refute(ctx context.Context, p *Plan, l request.Limits, res *checker.Result, from, to int) error {
	return refute(ctx, p, p.proofOptions(l), res, from, to)
}

func (p *Plan) EngineOptions(l request.Limits) engine.Options { return p.search(within(l)).options() }
func (p *Plan) StateSpaceKey() string                         { return p.searchKey(request.StateSpace) }
func (p *Plan) KeepsGraph() bool                              { return p.graph != nil }
func (p *Plan) SharesFamily(q *Plan) bool                     { return p.family == q.family }
func (p *Plan) SharesProgram(q *Plan) bool                    { return p.compiled == q.compiled }
func (p *Plan) SetVaries()                                    { p.varies = true }

// UseEmptyCache replaces the cache of the process until a test ends, which must not be parallel.
func UseEmptyCache(t *testing.T, bytes int64) {
	usual := shared
	shared = recent.New(bytes)
	t.Cleanup(func() { shared = usual })
}

func (p *Plan) OptionsFor(s Settings) engine.Options { return p.search(s).options() }
func (p *Plan) SuitsSharedProgram(s Settings) bool   { return p.search(s).suitsSharedProgram() }
func (p *Plan) MayForgetStalls(s Settings) bool      { return p.search(s).mayForgetStalls() }
func (p *Plan) Varies() bool                         { return p.varies }
