namespace ClusterPanel.Core.Hosts;

/// <summary>An inventory whose hosts get roles and variables from groups, and from the groups that contain those.</summary>
internal sealed class HostGroups
{
    public const string All = "all";

    // A short line can stand for thousands of entries.
    private const int MaxEntries = 50_000;

    private readonly OrderedDictionary<string, (int Line, HashSet<string> Groups, HostVariables Own)> _hosts = [];
    private readonly Dictionary<string, HostVariables> _variables = [];
    private readonly HashSet<(string Parent, string Child)> _children = [];
    private int _entries;

    /// <summary>Adds hosts such as <c>node[1:3]:2222</c> to a group.</summary>
    /// <returns>True if one of them was in no group before.</returns>
    public bool AddHosts(int line, string group, string pattern, HostVariables variables)
    {
        var (known, (names, port)) = (_hosts.Count, HostListEntry.SplitEndpoint(HostListTable.Checked(line, pattern)));
        foreach (var name in Expand(line, names))
        {
            var host = _hosts.TryGetValue(name, out var found) ? found : (Line: line, Groups: [All], Own: new(Port: port));
            host.Groups.Add(group);
            _hosts[name] = (variables.Address is null ? host.Line : line, host.Groups, variables.Over(host.Own));
            Count(line);
        }

        return _hosts.Count > known;
    }

    public void AddChild(int line, string parent, string child)
    {
        _children.Add((parent, child));
        Count(line);
    }

    public void AddVariables(string group, HostVariables variables) =>
        _variables[group] = variables.Over(_variables.GetValueOrDefault(group));

    public void Write(HostListTable table)
    {
        var (parents, depths) = (_children.ToLookup(c => c.Child, c => c.Parent), Depths());
        var hasRoles =
            RoleWords.Read(_hosts.Values.SelectMany(h => h.Groups).Concat(_children.Select(c => c.Parent)).Distinct()) is not null;
        foreach (var (name, (line, groups, own)) in _hosts)
        {
            var open = new Queue<string>(groups);
            while (open.TryDequeue(out var group))
            {
                foreach (var parent in parents[group].Where(groups.Add))
                {
                    open.Enqueue(parent);
                    Count(line);
                }
            }

            // Ansible's precedence: the host, then children before their parents, then the last name in the alphabet.
            var variables = groups
                .OrderByDescending(g => depths.GetValueOrDefault(g))
                .ThenByDescending(g => g, StringComparer.Ordinal)
                .Aggregate(own, (v, g) => v.Over(_variables.GetValueOrDefault(g)));
            var (address, role, isAddress) = (variables.Address ?? name, RoleWords.Read(groups), HostList.NameOf(name) != name);
            var isLocal = variables.Connection?.Split('.')[^1] == "local";
            var isLoopback = address is "localhost" or "127.0.0.1" or "::1" && (isLocal || variables.Port is null or "22");

            // The computer that runs the installer is a host only if it is a node, or if nothing says which hosts are.
            if (role is null && (isLoopback || (isLocal && (hasRoles || (variables.Address is null && !isAddress)))))
            {
                continue;
            }

            table.Add(line, new(isAddress ? own.Name : name, isLocal && isLoopback ? "" : address, variables.Port, variables.User, role));
        }
    }

    // The number of rounds is fixed, because groups may contain each other.
    private Dictionary<string, int> Depths()
    {
        var depths = new Dictionary<string, int> { [All] = -1 };
        foreach (var (parent, child) in Enumerable.Repeat(_children, YamlInput.MaxDepth).SelectMany(c => c))
        {
            depths[child] = Math.Max(depths.GetValueOrDefault(child), depths.GetValueOrDefault(parent) + 1);
        }

        return depths;
    }

    private static IReadOnlyList<string> Expand(int line, string names)
    {
        try
        {
            return NumberRange.Expand(names);
        }
        catch (MalformedException e)
        {
            throw HostListTable.Refusal(line, e.Reason);
        }
    }

    private void Count(int line)
    {
        if (++_entries > MaxEntries || Math.Max(_hosts.Count, _children.Count) > HostList.MaxHosts)
        {
            throw HostListTable.Refusal(line, ImportMessages.InventoryTooLarge(HostList.MaxHosts, MaxEntries));
        }
    }
}
