using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Finds the hosts of a file in the inventory.</summary>
internal sealed class FileHosts(ClusterFile file, IReadOnlyList<Host> inventory, ClusterSpec? cluster)
{
    private readonly ILookup<string, Host> _byName = inventory
        .Select(h => (h.Name, Host: h))
        .Concat(inventory.Select(h => (Name: h.Facts?.GeneratedName ?? h.Name, Host: h)))
        .ToLookup(h => h.Name, h => h.Host, StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, Host> _byAddress = inventory.ToLookup(h => h.Address, StringComparer.OrdinalIgnoreCase);

    /// <summary>Masters, then workers, with ranges expanded.</summary>
    /// <exception cref="InvalidInputException">An entry is invalid.</exception>
    public IReadOnlyList<FileHost> Find()
    {
        var masters = (file.Spec.Masters ?? []).SelectMany((node, i) => Expand(node, NodeRole.ControlPlane, $"spec.masters[{i}]"));
        var workers = (file.Spec.Workers ?? []).SelectMany((node, i) => Expand(node, NodeRole.Worker, $"spec.workers[{i}]"));
        var found = masters.Concat(workers).Take(HostList.MaxHosts + 1).ToList();
        if (found.Count > HostList.MaxHosts)
        {
            throw file.Invalid(found[^1].Path, ClusterFileMessages.TooManyHosts(HostList.MaxHosts));
        }

        return found.GroupBy(h => h.Name, StringComparer.OrdinalIgnoreCase).SelectMany(g => g.Skip(1)).FirstOrDefault() is { } twice
            ? throw file.Invalid(twice.Path, ClusterFileMessages.HostTwice(twice.Name))
            : found;
    }

    /// <summary>Gives a request those of these hosts that the panel has.</summary>
    public static ClusterRequest Choose(ClusterRequest request, IEnumerable<FileHost> hosts)
    {
        var known = hosts.Where(h => h.Host is not null).ToList();
        request.MasterHostIds = [.. known.Where(h => h.Role == NodeRole.ControlPlane).Select(h => h.Host!.Id)];
        request.WorkerHostIds = [.. known.Where(h => h.Role == NodeRole.Worker).Select(h => h.Host!.Id)];
        request.Addresses = known.Where(h => h.NodeAddress is not null).ToDictionary(h => h.Host!.Id, h => h.NodeAddress!);
        request.Labels = known.Where(h => h.Labels is not null).ToDictionary(h => h.Host!.Id, h => h.Labels!);
        return request;
    }

    private IEnumerable<FileHost> Expand(FileSpec.Node node, NodeRole role, string path)
    {
        var (own, usual) = (node.Ssh, file.Spec.Ssh);
        var (words, port) = Range(node.Host, path);
        port ??= own?.Port ?? usual?.Port;
        if (words.Count > 1 && (node.Address ?? node.NodeAddress) is not null)
        {
            throw file.Invalid(path, ClusterFileMessages.RangeWithAddress);
        }

        var labels = node.Labels is null ? null : NamedHosts.Words(node.Labels);
        if (NodeLabels.WhyInvalid(labels) is { } why)
        {
            throw file.Invalid($"{path}.labels", why);
        }

        var bastion = (own?.Bastion ?? usual?.Bastion) is { } via
            ? _byName[via].FirstOrDefault()
                ?? throw file.Invalid(
                    $"{(own?.Bastion is null ? "spec" : path)}.ssh.bastion",
                    ClusterFileMessages.BastionUnknown(InputText.Shown(via))
                )
            : null;
        foreach (var word in words)
        {
            var name = node.Address is not null ? word : HostList.NameOf(word) + (port is null or 22 ? "" : $"-{port}");
            var wanted = new NewHost(name, node.Address ?? word, port ?? 22, own?.User ?? usual?.User, bastion?.Id);
            var host = Named(word, node.Address, path) ?? At(wanted, port, path);
            if (host is null && HostRules.Check(wanted) is [.., var error])
            {
                throw file.Invalid(path, error.Message);
            }

            yield return new(wanted, own?.Credential ?? usual?.Credential, host)
            {
                Path = path,
                Role = role,
                NodeAddress = node.NodeAddress,
                Labels = labels,
            };
        }
    }

    private HostRange Range(string text, string path)
    {
        try
        {
            return HostRange.Parse(text);
        }
        catch (FormatException e)
        {
            throw file.Invalid(path, HostsMessages.ChoiceRangeInvalid(e.Reason));
        }
    }

    private Host? Named(string name, string? address, string path)
    {
        var member = address is null ? cluster?.Members.FirstOrDefault(m => m.NodeName == name) : null;
        var named = _byName[name].FirstOrDefault();

        // Another machine with the node's hostname can take that name at any time, and must not take the node's place in a file.
        var host = named is { Facts.GeneratedName: not null } or null ? inventory.FirstOrDefault(h => h.Id == member?.HostId) : null;
        host ??= named;
        return host is null || address is null || address.Equals(host.Address, StringComparison.OrdinalIgnoreCase)
            ? host
            : throw file.Invalid($"{path}.address", ClusterFileMessages.HostElsewhere(host.Name, host.Endpoint));
    }

    private Host? At(NewHost wanted, int? port, string path)
    {
        var hosts = _byAddress[wanted.Address]
            .Where(h => h.Port == (port ?? h.Port) && h.BastionId == (wanted.BastionId ?? h.BastionId))
            .ToList();
        hosts = hosts.FindAll(h => h.Port == wanted.Port) is [_, ..] exact ? exact : hosts;
        return hosts.Count > 1 ? throw file.Invalid(path, ClusterFileMessages.HostAmbiguous(wanted.Address)) : hosts.FirstOrDefault();
    }
}
