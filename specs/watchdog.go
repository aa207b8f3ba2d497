package specs

// A Watchdog names the settings that time a product's renewals. They matter only in a check with
// renewals, and no flag stands for one of them alone, so they are no [Option]. Times are in ms.
type Watchdog struct {
	// Client is the class whose settings hold for all its locks, unless a call has its own.
	Client string `yaml:"client"`
	// Threshold is what is left of the validity when a [RenewsAlways] call renews.
	Threshold NumberSetting `yaml:"threshold"`
	// RetryCount and Sleeps give --retry-time. A count of -1 has no limit, and the longest sleep
	// between two attempts is the sum of Sleeps.
	RetryCount NumberSetting   `yaml:"retry-count"`
	Sleeps     []NumberSetting `yaml:"sleeps"`
}

// A NumberSetting is a setting of a [Watchdog].
type NumberSetting struct {
	Name    string  `yaml:"name"`
	Default float64 `yaml:"default"`
	Generic bool    `yaml:"generic"` // other libraries have this name too
}

// Watchdog returns that of the product, or nil. The caller must not modify it.
func (e Entry) Watchdog() *Watchdog { return optionsByEntry()[e.Name].Watchdog }
