using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Compares the nodes of one cluster with specs. It reads their files once, and skips nodes that do not respond.</summary>
internal sealed class EditReader(Guid clusterId, MemberReader reader, SettingSecrets secrets)
{
    private readonly Dictionary<ClusterMember, NodeFiles> _files = [];
    private readonly List<(ClusterMember Node, HostException Error)> _failed = [];
    private (ClusterMember Master, CommandResult Result)? _objects;

    /// <summary>The last comparison of each host, with a checksum of all that it depends on. kubeadm runs only if that changes.</summary>
    public ConcurrentDictionary<Guid, (string Checksum, NodeComparison Result)> Earlier { get; init; } = new();

    /// <inheritdoc cref="NodeFiles.Repository"/>
    public string? Repository => _files.Values.FirstOrDefault()?.WithRepositoryOf(_objects?.Result.Output).Repository;

    /// <summary>Reads the cluster, and compares it.</summary>
    public async Task<ClusterComparison> ReadAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var paths = string.Concat((spec.Files ?? []).Select(f => f.Path + "\n"));
        // The simulator's kubeadm has no dry runs.
        var answers = await RunAsync<NodeFiles[]>(
            spec,
            spec.IsSimulator ? [] : spec.Members,
            async (node, run) =>
                NodeFiles.Parse(node, await run(EditCommands.Files, node.Role == NodeRole.Worker ? "" : paths)) is { } files ? [files] : [],
            cancellationToken
        );
        _failed.AddRange(answers.Where(a => a.Error is not null).Select(a => (a.Member, a.Error!)));
        foreach (var files in answers.SelectMany(a => a.Answer ?? []))
        {
            _files[files.Node] = files;
        }

        // In an incomplete upgrade, only the oldest master has both versions of kubeadm.
        foreach (var master in _files.Keys.Where(n => n.Role == NodeRole.ControlPlane).OrderBy(m => _files[m].Version))
        {
            var read = await RunAsync(spec, [master], (_, run) => run(EditCommands.Objects, _files[master].KubeletMaps), cancellationToken);
            _objects = (master, read[0].Answer ?? new(1, "", read[0].Error!.Message));
            if (_objects.Value.Result.Succeeded)
            {
                break;
            }
        }

        return await CompareAsync(spec, cancellationToken);
    }

    /// <summary>Compares what was read with other settings.</summary>
    public async Task<ClusterComparison> CompareAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var settings = Checksum(JsonSerializer.SerializeToUtf8Bytes(spec)) + Repository;
        var checksums = _files.ToDictionary(
            f => f.Key,
            f => Checksum(Encoding.UTF8.GetBytes(settings + f.Value.Result.Output + ObjectsOf(f.Key)?.Output))
        );
        var results = _files.Keys.ToDictionary(n => n, n => Earlier.GetValueOrDefault(n.HostId));
        var outdated = _files.Keys.Where(n => results[n].Checksum != checksums[n] || results[n].Result.Problem is not null).ToList();
        Dictionary<string, string> contents = [];
        foreach (var file in outdated.Count > 0 ? spec.Files ?? [] : [])
        {
            contents[file.Path] = Checksum(await secrets.OpenAsync(clusterId, file.Content, cancellationToken));
        }

        foreach (
            var (node, result, error) in await RunAsync(spec, outdated, (n, run) => CompareAsync(spec, n, contents, run), cancellationToken)
        )
        {
            Earlier[node.HostId] = results[node] = (checksums[node], result ?? new(node, [], error!.Reason));
        }

        var failed = _failed.ToLookup(f => f.Error is HostAnswerException);
        return new(
            spec,
            [.. _files.Keys.Select(n => results[n].Result), .. failed[true].Select(f => new NodeComparison(f.Node, [], f.Error.Reason))],
            [.. failed[false].Select(f => EditMessages.NotCompared(f.Node.HostName, f.Error.Reason))]
        );
    }

    /// <summary>The content of a file, if all masters that respond have the same, and if a setting can be as large.</summary>
    /// <param name="masters">How many masters the cluster has. Most of them must respond.</param>
    public async Task<byte[]?> ReadContentAsync(string path, int masters, CancellationToken cancellationToken)
    {
        var answers = await reader.RunAsync(
            _files.Keys.Where(n => n.Role == NodeRole.ControlPlane),
            EditMessages.ReadFiles,
            _ => $"base64 {ShellText.Quote(path)}",
            (master, result) =>
                HostAnswer.Read<byte[][]>(master.HostName, path, result.Output, o => result.Succeeded ? [Convert.FromBase64String(o)] : []),
            cancellationToken
        );
        var contents = answers.SelectMany(a => a.Answer ?? []).DistinctBy(Checksum).ToList();
        var isOnAll = answers.Count * 2 > masters && answers.All(a => a.Answer is [_]);
        return isOnAll && contents is [{ Length: <= MasterFileRules.MaxKiB * 1024 } content] ? content : null;
    }

    private static string Checksum(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private CommandResult? ObjectsOf(ClusterMember node) => _objects is var (master, result) && master == node ? result : null;

    private async Task<NodeComparison> CompareAsync(
        ClusterSpec spec,
        ClusterMember node,
        Dictionary<string, string> contents,
        EditCommands.Runner run
    )
    {
        var objects = ObjectsOf(node);
        var result = await NodeComparison.CreateAsync(
            spec,
            _files[node].WithRepositoryOf(_objects?.Result.Output),
            objects is { Succeeded: true } ? objects.Output : null,
            run
        );
        var files = _files[node].OtherContent(contents);
        return new(node, [.. result.Differences, .. files], objects is { Succeeded: false } ? EditCommands.Error(objects) : result.Problem);
    }

    private Task<IReadOnlyList<(ClusterMember Member, T? Answer, HostException? Error)>> RunAsync<T>(
        ClusterSpec spec,
        IEnumerable<ClusterMember> nodes,
        Func<ClusterMember, EditCommands.Runner, Task<T>> read,
        CancellationToken cancellationToken
    )
        where T : class => reader.ReadAllAsync(nodes, (node, session) => read(node, (command, input) =>
                {
                    var planned = EditCommands.Plan(spec, node).Single(c => c.Key == command.Key);
                    var sent = new HostCommand(planned.Sentence, planned.Script, planned.Timeout) { Input = Encoding.UTF8.GetBytes(input) };
                    return session.RunAsync(sent, cancellationToken);
                }), cancellationToken);
}
