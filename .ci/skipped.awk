# Reads the output of go test -json, and fails if a whole test or script was skipped. A test whose
# subtests were all skipped counts too. The variable excuse matches the reasons that are allowed.

function field(name) {
	if (!match($0, "\"" name "\":\"[^\"]*\"")) return ""
	return substr($0, RSTART + length(name) + 4, RLENGTH - length(name) - 5)
}

{
	test = field("Test")
	if (test == "") next
	action = field("Action")
	name = field("Package") " " test
	parent = field("Package") " " substr(test, 1, index(test, "/") - 1)
	isWhole = test !~ /\// || test ~ /^TestScripts\//
	isOmittedPart = test ~ /\/[a-z]+_part$/ # package effort reports a smaller sample as such a subtest
}

test ~ /\// && !isOmittedPart {
	group = name
	sub(/\/[^\/]*$/, "", group)
	hasSubtests[group] = 1
}
action == "output" && $0 ~ excuse { excused[name] = 1 }
action == "pass" && !hasSubtests[name] { passed++; hasPassedSubtest[parent] = 1 }
action == "skip" && !excused[name] && !isOmittedPart { skipped[isWhole ? name : parent] = 1 }

END {
	for (name in skipped) {
		if (hasPassedSubtest[name]) continue
		print name " did not run"
		failed = 1
	}
	if (!passed) print "no test ran"
	exit failed || !passed
}
