package specs

// RecipeParams returns the parameters that a recipe implements, by flag. name is an
// [Entry.Recipe]. A recipe is a fixed file, so a check with other values is not about it.
func RecipeParams(name string) map[string]string {
	switch name {
	case "curator", "etcd-go", "kazoo", "redis", "redisson":
		// The models call ZooKeeper's czxid and etcd's create revision a counter too.
		return map[string]string{"guard": "reject-lower", "token": "counter"}
	case "consul-go", "row-lease":
		return map[string]string{"guard": "in-store"}
	case "pg-advisory":
		return map[string]string{"guard": "same-session"}
	case VersionCheck:
		return map[string]string{"guard": "compare-version"}
	}
	return nil
}
