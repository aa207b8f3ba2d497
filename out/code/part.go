package code

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Part extracts from rendered files what other languages can use: "guard" is the
// SQL schema with its guarded statements, "scripts" are the Lua scripts for Redis,
// and "all" is every file. Extracting keeps the parts identical to the tested Go code.
func Part(files []File, part string) ([]File, error) {
	switch part {
	case "all":
		return files, nil
	case "guard":
		return sqlPart(files)
	case "scripts":
		return luaPart(files)
	}
	return nil, fmt.Errorf("unknown part %q; choose all, guard or scripts", part)
}

func sqlPart(files []File) ([]File, error) {
	var b strings.Builder
	statement := regexp.MustCompile("`(UPDATE [^`]*)`")
	assignment := regexp.MustCompile(`(\w+) = (\$\d)`)
	for _, f := range files {
		for _, match := range statement.FindAllStringSubmatch(f.Text, -1) {
			var params []string
			for _, a := range assignment.FindAllStringSubmatch(match[1], -1) {
				params = append(params, a[2]+" "+parameterNames[a[1]])
			}
			slices.Sort(params)
			fmt.Fprintf(&b, "\n-- %s: %s\n%s;\n", purpose(match[1]), strings.Join(slices.Compact(params), ", "), strings.ReplaceAll(match[1], "\t", " "))
		}
	}
	schema := slices.IndexFunc(files, func(f File) bool { return f.Name == "store.sql" })
	if schema < 0 || !strings.Contains(b.String(), "max_token") {
		return nil, errors.New("--part guard needs a lock with tokens and a guard that compares them, such as --guard reject-lower")
	}
	const usage = "-- These statements are for PostgreSQL. Check the row count of each: 0 means that the\n-- token is stale or the row is missing, and the holder must stop.\n"
	return []File{files[schema], {Name: "guard.sql", Media: files[schema].Media, Text: usage + b.String()}}, nil
}

// parameterNames names a parameter by the column that it is assigned to.
var parameterNames = map[string]string{
	"id": "id", "body": "body", "max_token": "token", "read_token": "token", "token_owner": "owner", "max_number": "write number",
}

func purpose(statement string) string {
	switch {
	case strings.HasPrefix(statement, "UPDATE fence SET read_token"):
		return "Run first in the transaction of a read"
	case strings.HasPrefix(statement, "UPDATE fence"):
		return "Run first in the transaction, and roll back if no row changes"
	case strings.Contains(statement, "RETURNING"):
		return "Read with this, not with a SELECT"
	case strings.Contains(statement, "SET body"):
		return "Write"
	}
	return "Seal each row after acquiring"
}

func luaPart(files []File) ([]File, error) {
	script := regexp.MustCompile("((?://.*\n)+)var (\\w+) = redis.NewScript\\(`\n([^`]*)`")
	var scripts []File
	for _, f := range files {
		for _, match := range script.FindAllStringSubmatch(f.Text, -1) {
			scripts = append(scripts, File{Name: match[2] + ".lua", Media: "text/x-lua", Text: strings.ReplaceAll(match[1], "//", "--") + match[3] + "\n"})
		}
	}
	if scripts == nil {
		return nil, errors.New("--part scripts needs a Redis lock, such as ttl-fencing or redlock")
	}
	return scripts, nil
}
