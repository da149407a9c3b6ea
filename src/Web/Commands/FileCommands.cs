using System.CommandLine;
using System.Text;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>The commands for cluster files.</summary>
internal sealed class FileCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Option<string> _file = new("--file", "-f")
    {
        HelpName = "FILE",
        Description = "The cluster file; \"-\" is standard input",
        Required = true,
    };
    private readonly Option<bool> _prune = Flags.Switch("--prune", "Remove the nodes that the file does not have");

    public IEnumerable<Command> Create() =>
        [
            commands.New(
                "apply",
                "Create or change a cluster so that it matches a file",
                [
                    _file,
                    _prune,
                    _flags.PoweredOff,
                    _flags.DrainMinutes,
                    _flags.WorkersAtOnce,
                    _flags.UpdateParts,
                    _flags.AllowDowngrade,
                    .. commands.Hosts.Options,
                    .. _flags.OfChanges,
                ],
                s => new ApplyFlow(s, commands.Hosts).RunAsync(Body(s.Line, needsSecrets: true), showsNotes: true),
                "apply -f cluster.yaml",
                "apply -f cluster.yaml --prune --powered-off master2 --yes"
            ),
            commands.New(
                "diff",
                "Compare a cluster with a file; exit with 1 if they differ",
                [_file, _prune, _flags.PoweredOff],
                DiffAsync,
                "diff -f cluster.yaml --prune"
            ),
            commands.New(
                "export",
                "Print a cluster's file",
                [_flags.Cluster],
                async s => await s.Api.DownloadAsync($"/clusters/{(await s.ClusterAsync()).Id}/file", Console.OpenStandardOutput()),
                "export > cluster.yaml"
            ),
            ClientCommands.Local(
                "schema",
                "Print the JSON schema of cluster files",
                [],
                (_, cancellationToken) => Console.Out.WriteAsync(ClusterFile.Schema, cancellationToken),
                "schema > cluster.schema.json"
            ),
        ];

    private async Task DiffAsync(Session session)
    {
        var diff = await session.Api.PostAsync<DiffAnswer>("/applies/diff", Body(session.Line, needsSecrets: false));
        ApplyFlow.Print(diff.Changes);
        diff.Notes.ToList().ForEach(note => Terminal.Say($"Note: {note}"));
        if (diff.Changes.Count > 0)
        {
            throw new CommandException("", CommandException.Failed);
        }
    }

    private ApplyBody Body(ParseResult line, bool needsSecrets)
    {
        var path = line.GetRequiredValue(_file);
        var text = Flags.ReadText(_file.Name, path);
        Dictionary<string, byte[]> secrets = [];

        // The names come from the user's own file. A panel that could name them could ask for any file of this computer.
        foreach (var name in new ClusterFile(text).SecretNames)
        {
            if (Secret(name, Path.GetDirectoryName(Path.GetFullPath(path))!) is { } content)
            {
                secrets[name] = content;
                Terminal.Say($"Sending the secret {name}.");
            }
            else
            {
                Terminal.Say(
                    needsSecrets
                        ? throw new CommandException(
                            $"The secret {name} does not exist here. Provide it, or leave its line out to keep the stored one."
                        )
                        : $"Note: The secret {name} does not exist here, and is not compared."
                );
            }
        }

        return new(text, Secrets: secrets, Prune: line.GetValue(_prune), PoweredOff: Flags.List(line, _flags.PoweredOff));
    }

    // Without symbolic links, which a repository can contain.
    private static string RealPath(string path)
    {
        var entry = new FileInfo(Path.GetDirectoryName(path) is { } parent ? Path.Combine(RealPath(parent), Path.GetFileName(path)) : path);
        return entry.LinkTarget is null ? entry.FullName : RealPath(entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
    }

    // A file can come from anybody's commit, and what it names goes to the masters or to a registry.
    private static byte[]? Secret(string name, string folder) =>
        name.Split(':', 2) switch
        {
            ["env", var variable] when variable.StartsWith("CLUSTERPANEL_", StringComparison.Ordinal) => throw new CommandException(
                $"{name}: A file cannot name the command line's own variables."
            ),
            ["file", var path]
                when Path.GetRelativePath(RealPath(folder), RealPath(Path.GetFullPath(path, folder))).Split('/')[0] == ".." =>
                throw new CommandException(
                    $"{name}: The secret must be in the cluster file's folder, or below. Copy it there, or use env:."
                ),
            ["env", var variable] when Terminal.Variable(variable) is { } value => Encoding.UTF8.GetBytes(value),
            ["file", var path] when File.Exists(Path.Combine(folder, path)) => Flags.Read(name, Path.Combine(folder, path)),
            _ => null,
        };
}
