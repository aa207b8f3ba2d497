package explore

import "testing"

func TestQueriesShowNoSecret(t *testing.T) {
	const random = "0123456789abcdef0123"
	for text, want := range map[string]string{
		"PUT /c/lockA?comp=lease&sig=hunter2":                     "PUT /c/<lock>?comp=lease&sig=<secret>",
		"PUT /a?X-Amz-Credential=AK%2Fus&X-Amz-Expires=60 {}":     "PUT /a?X-Amz-Credential=<secret>&X-Amz-Expires=60 {}",
		"PUT /a?anything=hunter2;wait=10s&dry=true":               "PUT /a?anything=<secret>;wait=10s&dry=true",
		"PUT /a?pin=1234&api_key=" + random:                       "PUT /a?pin=<secret>&api_key=<secret>",
		"PUT /a?owner=" + random + "&key=locks%2FlockA":           "PUT /a?owner=<A>&key=locks%2F<lock>",
		"GET /kv/lockA?consistent&acquire=session-1":              "GET /kv/<lock>?consistent&acquire=session-1",
		"GET /a?hunter2&aHVudGVyMg==&a/b+c=d":                     "GET /a?<secret>&<secret>&<secret>",
		"GET /a?sig=hunter2 HTTP/1.1\r\nHost: a\r\n\r\n":          "GET /a?sig=<secret>",
		`404 {"url":"http://a/b?comp=lease\u0026sig=hunter2"}`:    `404 {"url":"http://a/b?comp=<secret>"}`,
		"404 <p>Cannot PUT /a?sig=hunter2</p>":                    "404 <p>Cannot PUT /a?sig=<secret></p>",
		"SELECT a / b FROM locks WHERE name=?AND owner=? LIMIT 1": "SELECT a / b FROM locks WHERE name=?AND owner=? LIMIT 1",
	} {
		words := &wording{hide: (&tester{}).hide("lockA"), owners: map[string]string{random: "A"}, shown: map[string][]string{}}
		if got := words.readable([]byte(text), longText); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
