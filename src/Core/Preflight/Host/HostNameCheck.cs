using System.Net;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the hostname is a valid node name and unique.</summary>
internal sealed partial record HostNameCheck() : PreflightCheck("hostname")
{
    /// <summary>True if the redactor has changed the hostname. It is then not the name that kubeadm would use.</summary>
    public static bool IsHidden(string name) => name.Contains(Redactor.Mask, StringComparison.Ordinal);

    /// <summary>True for a name in lowercase that a node can have.</summary>
    public static bool IsNodeName(string name) => NodeNamePattern().IsMatch(name);

    public override Finding Judge(PreflightSubject subject)
    {
        var name = subject.Facts.HostName;
        var missing = Found(name).Fails(PreflightMessages.HostNameMissing);
        if (name.Length == 0 || name.StartsWith("localhost", StringComparison.OrdinalIgnoreCase))
        {
            return missing.Offers(Rename(subject));
        }

        if (IsHidden(name))
        {
            return Found(name).Fails(PreflightMessages.HostNameHidden);
        }

        if (WhoseName(subject.Request, name.ToLowerInvariant(), subject.Role) is { } owner)
        {
            return Found(name).Fails(PreflightMessages.HostNameReserved(owner)).Offers(Rename(subject));
        }

        if (!IsNodeName(name.ToLowerInvariant()))
        {
            return Found(name).Fails(PreflightMessages.HostNameInvalid).Offers(Rename(subject));
        }

        var twin = subject.Others.FirstOrDefault(o => string.Equals(o.Facts?.HostName, name, StringComparison.OrdinalIgnoreCase));
        return twin is null
            ? Found(name)
            : Found(name).Fails(PreflightMessages.HostNameShared(twin)).Offers(Rename(subject)) with
            {
                Cause = missing.Cause,
            };
    }

    // To the host's name in the inventory, where names are unique.
    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts)
    {
        var (old, name) = (facts.HostName, UniqueName(host));
        return DnsName.IsServer(name) && old.Length > 0 && old != name && !IsHidden(old)
            ? [new HostFix(SetHostName(name), SetHostName(old))]
            : [];
    }

    private IReadOnlyList<HostFix> Rename(PreflightSubject subject)
    {
        var name = UniqueName(subject.Host);
        var isFree =
            WhoseName(subject.Request, name, subject.Role) is null
            && !subject.Others.Any(o => string.Equals(o.Facts?.HostName, name, StringComparison.OrdinalIgnoreCase));
        return isFree ? [.. Fixes(subject.Host, subject.Facts)] : [];
    }

    private static string UniqueName(Host host) => (host.Facts?.GeneratedName ?? host.Name).ToLowerInvariant();

    private static string SetHostName(string name) => ShellScript.Text("set-hostname", ("NAME", ShellText.Quote(name)));

    /// <summary>The owner of a node name, or null if the name is free.</summary>
    /// <remarks>A master may have an additional name of the API server, because its certificate contains the name anyway.</remarks>
    public static Message? WhoseName(ClusterRequest request, string name, NodeRole role) =>
        name switch
        {
            _ when name == "localhost" || name.StartsWith("localhost.", StringComparison.Ordinal) => PreflightMessages.NameOfEveryHost,
            _ when name == "kubernetes" || name.StartsWith("kubernetes.default", StringComparison.Ordinal) =>
                PreflightMessages.NameOfEveryApiServer,
            _ when name.EndsWith(".svc", StringComparison.Ordinal)
                    || name.EndsWith($".svc.{request.Settings.DnsDomain}", StringComparison.Ordinal) => PreflightMessages.NameOfService,
            _ when name == request.Settings.ApiServerName => PreflightMessages.NameOfApiServer,
            _ when role == NodeRole.Worker && request.Settings.ExtraSans.Any(s => MasterCertificates.IsSan(s) && DnsName.Covers(s, name)) =>
                PreflightMessages.AdditionalNameOfApiServer,
            _ when name.Contains('.') && IPAddress.TryParse(name, out _) => PreflightMessages.AddressAsName,
            _ => null,
        };

    [GeneratedRegex(@"^[a-z0-9](?:[a-z0-9.-]{0,61}[a-z0-9])?\z", RegexOptions.CultureInvariant)]
    private static partial Regex NodeNamePattern();
}
