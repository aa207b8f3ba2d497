package configfile

import (
	"cmp"
	"strings"
)

const (
	number = `(-?\d[\d_]*(?:\.\d+)?)[Ll]?`
	unit   = `(?i:(nano|micro|milli|second|minute|hour)(?:second)?s?)`
)

var units = map[string]string{"nano": "ns", "micro": "us", "milli": "ms", "second": "s", "minute": "m", "hour": "h"}

var (
	// wrapper matches what only changes the type of a literal.
	wrapper = pattern(`^(?:&?\w*v1\.Duration\{(?:Duration:)?(.*?),?\}|(?:ptr\.To|new|aws\.\w+|pointer\.\w+|Duration\.parse)\((.*)\))$`)
	plain   = pattern(`^(?:` + number + `|(?i:(true|false))|"([^"]*)"|'([^']*)'|` + "`([^`]*)`" + `|TimeUnit\.([A-Z]+))$`)
	// The spellings of a duration in Go, Java, Python, .NET and the AWS CDK.
	numberFirst = pattern(`^(?:time\.Duration\()?` + number + `\)?(?:\*time\.|,(?:TimeUnit\.|ChronoUnit\.)?)` + unit + `$`)
	unitFirst   = pattern(`^(?:time\.|(?:\w+\.)*(?:Duration\.(?:of)?|TimeSpan\.From|timedelta\())` + unit + `(?:[*(=]` + number + `\)?)?$`)
	reference   = pattern(`^(?:&|this\.|self\.)?([A-Za-z_]\w*)$`)
)

// literal returns the value of an expression that is written without spaces, if it is a
// number, string, boolean or duration.
func literal(expr string) (value string, ok bool) {
	if match := wrapper().FindStringSubmatch(expr); match != nil {
		expr = match[1] + match[2]
	}
	if strings.ContainsAny(expr, "\"'`") {
		expr = strings.ReplaceAll(expr, `\$`, "$") // Kotlin's spelling of a placeholder
	}
	if match := plain().FindStringSubmatch(expr); match != nil {
		return strings.Join(match[1:], ""), true
	}
	if match := numberFirst().FindStringSubmatch(expr); match != nil {
		return withUnit(match[1], match[2]), true
	}
	if match := unitFirst().FindStringSubmatch(expr); match != nil {
		return withUnit(cmp.Or(match[2], "1"), match[1]), true
	}
	return "", false
}

func withUnit(number, unit string) string {
	if number == "-1" || number == "0" { // special values, in any unit
		return number
	}
	return strings.ReplaceAll(number, "_", "") + units[strings.ToLower(unit)]
}
