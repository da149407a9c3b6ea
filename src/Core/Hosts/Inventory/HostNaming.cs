using System.Net;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>A host that was added by its IP address alone goes by its hostname, as its Node does. A name that a user chose stays.</summary>
public static class HostNaming
{
    /// <summary>The name that the host should get, or null if it keeps its present one.</summary>
    public static string? NewName(this Host host)
    {
        if (host.Facts is null || (host.Facts.GeneratedName is null && !IsGenerated(host)))
        {
            return null;
        }

        var name = host.Facts.HostName.ToLowerInvariant();
        return name != host.Name && (name == host.Facts.GeneratedName || IsUsable(name)) ? name : null;
    }

    /// <summary>True for the host's name, and for the one that the panel gave it first.</summary>
    public static bool IsCalled(this Host host, string name) =>
        name.Equals(host.Name, StringComparison.OrdinalIgnoreCase)
        || name.Equals(host.Facts?.GeneratedName, StringComparison.OrdinalIgnoreCase);

    /// <summary>Gives a stored host its <see cref="NewName"/> if possible. Returns true if it has changed.</summary>
    public static async Task<bool> AdoptHostNameAsync(this IHostStore store, Host host, Actor actor, CancellationToken cancellationToken) =>
        // A program can depend on the name that it was told when it added the host.
        actor.Token
            is null
        && host.NewName() is { } name
        && await store.TryRenameAsync(
            host.Id,
            name,
            actor.Did("host.rename", HostsMessages.AuditedHost(host), host.Name, name),
            cancellationToken
        );

    private static bool IsGenerated(Host host) =>
        HostList.NameOf(host.Address) is var name && name != host.Address && (host.Name == name || host.Name == $"{name}-{host.Port}");

    // A host chooses its hostname, and must not get the requests that name another one by ID, address or generated name.
    private static bool IsUsable(string name) =>
        HostRules.Check(new NewHost(name, name)).Count == 0
        && !name.StartsWith("localhost", StringComparison.Ordinal)
        && !IPAddress.TryParse(name, out _)
        && !Guid.TryParse(name, out _)
        && !(name.Split('-') is ["host", _, _, _, ..] parts && parts.Skip(1).All(p => p.All(char.IsAsciiHexDigit)));
}
