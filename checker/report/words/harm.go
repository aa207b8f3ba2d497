package words

// Stuck is the label of a goal that is out of reach.
const Stuck = "stuck"

// harms holds the names of the harms below lost data, by the properties that stand for them.
var harms = map[string]string{
	"grant-exclusion": "granted twice", "mutual-exclusion": "overlap",
	"applied-in-order": "repeats", "applied-once": "repeats",
	"recoverable": Stuck, "no-wrong-refusal": "locked out",
}

// HarmLabel names a violation that loses no data, briefly enough for a table's cell. A property
// that stands for none of the standard harms goes by its own name.
func HarmLabel(property string) string {
	if label, ok := harms[property]; ok {
		return label
	}
	return property
}
