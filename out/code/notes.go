package code

import "strconv"

// storeSays is what the storage does, by guard.
var storeSays = map[string]string{
	"none":                  "It checks nothing.",
	"reject-lower":          "Its guard rejects a token below the highest that it has accepted.",
	"reject-lower-or-equal": "Its guard rejects a token that is not above the highest that it has accepted: each hold writes a row once.",
	"token-owner":           "Its guard rejects a token below the highest that it has accepted, and an equal one of another owner, as a counter that went back would hand out.",
	"token-sequence":        "Its guard rejects a token below the highest that it has accepted, and under the same token a number that is not above the last.",
	"seal":                  "Its guard rejects a token below the highest that it has seen, and a new holder shows its own everywhere before it begins.",
}

// notes are what a reader should know about the files: about the guard, then about
// the product.
func (f *family) notes(q Question, v values) []string {
	var notes []string
	add := func(on bool, s string) {
		if on {
			notes = append(notes, s)
		}
	}
	add(q.Product, exclusion(q))
	add(v["guard"] == "none", "Storage checks nothing: it accepts a write that was sent under the lock and arrives after another client acquired it, however good the lock is.")
	add(v["guard"] == "reject-lower-or-equal", "Each hold can write a row once. A lost response does not mean that the write was rejected: read the row to find out.")
	add(v.guardIs("reject-lower", "token-owner", "seal"),
		"A duplicated write is accepted twice, and writes of one hold can be reordered: wait for each response before sending the next write.")
	add(v["versioned"] != "", "The number of a write is the version of what it overwrites: stricter than the model, which lets the holder count.")
	add(v["work"] == "two-resources" && v["marks"] != "" && v["shared"] == "" && !v.guardIs("seal"),
		"Each row tracks its own highest token, so a row that the new holder has not written yet accepts a stale write. --registers shared or --guard seal prevents this.")
	add(v["marked"] != "", "The guard covers this storage only: mails, payments and processes that a late holder starts are not stopped by it.")
	delay := q.Durations["locked"].String()
	add(q.Params["lock-delay"] == "messages", "The untimed check assumes that no message of the old hold is delayed for longer than the lock-delay, "+delay+".")
	add(q.Params["lock-delay"] == "hold", "The untimed check assumes that the old holder finishes its work, including its last message, before the lock-delay of "+delay+" is over.")
	n, _ := strconv.Atoi(q.Params["writes"])
	add(n > 1, "work.go makes one write per resource; the choice of "+strconv.Itoa(n)+" writes per grant applies only to the check.")
	return append(notes, f.says...)
}
