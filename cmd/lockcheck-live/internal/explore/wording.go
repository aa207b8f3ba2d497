package explore

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// The longest texts of a fault's request, a response and a request.
const shortText, mediumText, longText = 48, 100, 200

// wording makes the traffic of one trace readable. It names each script, and each
// random value after the client in whose traffic it first occurs.
type wording struct {
	hide    *strings.Replacer
	owners  map[string]string   // by random value
	shown   map[string][]string // the random values that have a name, by client
	scripts []Script
}

var randomValue = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9A-Za-z+/]{22}==|[0-9A-Za-z]{16,}`)

func (r *run) newWording() *wording {
	w := &wording{hide: r.hide(r.clients[0].lock), owners: map[string]string{}, shown: map[string][]string{}}
	for _, e := range r.events {
		if e.exchange == nil {
			continue
		}
		for _, v := range randomValue.FindAllString(w.hide.Replace(string(e.exchange.request)+" "+string(e.exchange.response)), -1) {
			isWord := !strings.ContainsAny(v, "0123456789=") && v != strings.ToUpper(v)
			isNumber := strings.Trim(v, "0123456789") == ""
			isRandom := !isWord && !isNumber && !r.lexicon.constant(v)
			if isRandom && w.owners[v] == "" {
				w.owners[v] = e.client
			}
		}
	}
	return w
}

// rename replaces the lock, secrets and random values. A client's values are <A>, <A2> and so on.
func (w *wording) rename(text string) string {
	return randomValue.ReplaceAllStringFunc(w.hide.Replace(text), func(v string) string {
		owner := w.owners[v]
		if owner == "" {
			return v
		}
		if !slices.Contains(w.shown[owner], v) {
			w.shown[owner] = append(w.shown[owner], v)
		}
		if i := slices.Index(w.shown[owner], v); i > 0 {
			return fmt.Sprintf("<%s%d>", owner, i+1)
		}
		return "<" + owner + ">"
	})
}

// request is like readable, but names the request's scripts.
func (w *wording) request(x *exchange, width int) string {
	text := string(x.request)
	for _, script := range x.scripts {
		source := w.rename(script.Source)
		i := slices.IndexFunc(w.scripts, func(s Script) bool { return s.Source == source })
		if i < 0 {
			i, w.scripts = len(w.scripts), append(w.scripts, Script{fmt.Sprintf("<%s %d>", script.Kind, len(w.scripts)+1), source})
		}
		name := w.scripts[i].Name
		if script.Kind == wire.Query {
			name = verb.FindString(source) + " " + name
		}
		text = strings.Replace(text, script.Reference, name, 1)
	}
	return w.readable([]byte(text), width)
}

// standalone names a request where no list of scripts follows, so it quotes their source.
func (w *wording) standalone(x *exchange) string {
	text := string(x.request)
	for _, script := range x.scripts {
		text = strings.Replace(text, script.Reference, script.Source, 1)
	}
	return w.readable([]byte(text), mediumText)
}

// responses lists those to a group of requests in the order of the servers, or only one
// if they agree.
func (w *wording) responses(requests []*event) string {
	const none = "no response"
	var texts []string
	for _, e := range slices.SortedFunc(slices.Values(requests), func(a, b *event) int { return a.exchange.node - b.exchange.node }) {
		text := none
		if e.exchange.response != nil {
			text = w.readable(e.exchange.response, mediumText)
		}
		texts = append(texts, text)
	}
	switch {
	case len(slices.Compact(slices.Clone(texts))) > 1:
		return " -> " + strings.Join(texts, ", ")
	case texts[0] != none:
		return " -> " + texts[0]
	}
	return ""
}

var (
	nonText    = regexp.MustCompile(`[^!-~]+`)
	httpHeader = regexp.MustCompile(`(?s) HTTP/1\.\d\r\n.*?\r\n\r\n|^HTTP/1\.\d (\d+).*?\r\n\r\n`)
)

// readable shortens a message to a line of text. It drops the headers of HTTP that could not be
// decoded, and values in a query, because they may be secret.
func (w *wording) readable(data []byte, width int) string {
	text := httpHeader.ReplaceAllString(string(data), "$1 ")
	text = w.rename(w.maskQueries(text))
	if isBinary(data) {
		text = wire.Fragments([]byte(text))
	}
	text = strings.TrimSpace(nonText.ReplaceAllString(text, " "))
	switch {
	case text == "":
		return fmt.Sprintf("(%d bytes)", len(data))
	case len(text) > width:
		return shortened(text, width)
	}
	return text
}

// longestCutWord is the most that shortened gives up to end at a space. Compact JSON has none.
const longestCutWord = 20

// shortened keeps the start of a text, which has the operation, and the end, which has its arguments.
func shortened(text string, width int) string {
	head, tail := text[:width*6/10], text[len(text)-width*4/10:]
	if i := strings.LastIndexByte(head, ' '); i > 0 && len(head)-i <= longestCutWord {
		head = head[:i]
	}
	if i := strings.IndexByte(tail, ' '); i < longestCutWord {
		tail = tail[i+1:]
	}
	return head + " ... " + tail
}

// secretMark stands for a secret in a trace.
const secretMark = "<secret>"

var secretName = regexp.MustCompile(`(?i)PASS|_PWD|SECRET|TOKEN`)

// hide shortens a lock's random name, and masks the secrets in the command's environment.
func (t *tester) hide(lock string) *strings.Replacer {
	pairs := []string{lock, lockMark}
	for _, variable := range t.Env {
		if name, value, _ := strings.Cut(variable, "="); secretName.MatchString(name) && len(value) >= 4 {
			pairs = append(pairs, value, secretMark)
		}
	}
	return strings.NewReplacer(pairs...)
}
