// Package subject says what is known of a check without a search: its model, its settings and its lock's
// description. A plan embeds that [Config], so the packages that only read it need not import package plan.
//
// The subject of a check is what it is about: a lock under a request.
package subject
