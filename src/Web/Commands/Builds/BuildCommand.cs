using System.CommandLine;
using ClusterPanel.Builder;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core.Packages;
using static ClusterPanel.Web.Commands.Flags;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel package build</c>. It reads none of the panel's files, so it needs no installation and no root.</summary>
internal sealed class BuildCommand(IPackageReader reader, string[] settings)
{
    private readonly SourceOptions _sources = new(settings);
    private readonly Option<string> _version = New<string>(
        "--version",
        "VERSION",
        "Kubernetes 1.24 or later: 1.34.3, or 1.34 for its newest patch"
    );
    private readonly Option<string> _arch = WithDefault("--arch", "amd64|arm64", "The hosts' architecture", "amd64");
    private readonly Option<string> _network = WithDefault(
        "--pod-network",
        "NAME",
        "calico, flannel, none, or a manifest's file",
        BuildRequest.Calico
    );
    private readonly Option<string[]> _addOns = New<string[]>(
        "--add-on",
        "NAME",
        "traefik, metallb, or a manifest's file [default: local-path and metrics-server]"
    );
    private readonly Option<string[]> _without = New<string[]>("--without-add-on", "NAME", "Leave out local-path or metrics-server");
    private readonly Option<string[]> _with = New<string[]>(
        "--with",
        "NAME=VERSION",
        "Another version of a part, such as runc=1.4.3, or the tag of etcd, coredns or pause"
    );
    private readonly Option<string[]> _images = New<string[]>("--image", "NAME:TAG", "One more image");
    private readonly Option<string[]> _programs = New<string[]>("--include", "FILE", "One more program for hosts, such as conntrack");
    private readonly Option<FileInfo> _from = Existing("--from", "Take exactly the parts in this manifest.json");
    private readonly Option<FileInfo> _like = Existing("--like", "The contents of this package or manifest.json, with the newest patches");

    private readonly Option<string> _output = WithDefault("--output", "DIR", "The folder for the package", ".");
    private readonly Option<bool> _list = new("--list") { Description = "Only print every URL and image that the build needs" };

    public Command Create()
    {
        Option[] contents = [_like, _version, _arch, _network, _addOns, _without, _with, _images, _programs];
        var command = new Command("build", "Download a version of Kubernetes, pack it, and print the package's path");
        Array.ForEach([.. contents, _from, _output, .. _sources.Options, _list], command.Add);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_from) is null && result.GetResult(_like) is null && result.GetResult(_version) is null)
            {
                result.AddError("Name a version, such as --version 1.34, or an earlier build with --like or --from.");
            }
            else if (
                result.GetResult(_from) is not null
                && contents.FirstOrDefault(o => result.GetResult(o) is { Implicit: false }) is { } other
            )
            {
                result.AddError($"--from names all parts. Leave out {other.Name}.");
            }
        });
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        var ownFiles = Path.Combine(Path.GetTempPath(), $"clusterpanel-{Guid.NewGuid():N}");
        try
        {
            return await _sources.RunAsync(
                "package build",
                line,
                build => BuildAsync(build, line, ownFiles, cancellationToken),
                cancellationToken
            );
        }
        finally
        {
            if (Directory.Exists(ownFiles))
            {
                Directory.Delete(ownFiles, recursive: true);
            }
        }
    }

    private async Task BuildAsync(PackageBuild build, ParseResult line, string ownFiles, CancellationToken cancellationToken)
    {
        var (output, error) = (line.InvocationConfiguration.Output, line.InvocationConfiguration.Error);
        var like = line.GetValue(_like) is { } earlier
            ? await EarlierPackage.ReadAsync(earlier.FullName, _sources.Cache(line), ownFiles, cancellationToken)
            : null;
        var parts = line.GetValue(_from) is { } from
            ? PartList.Parse(await File.ReadAllTextAsync(from.FullName, cancellationToken), from.DirectoryName!)
            : await build.FindAsync(Request(line, like), cancellationToken);
        await error.WriteLineAsync(Describe(parts, like?.Earlier), cancellationToken);
        if (line.GetValue(_from) is null && parts.Warning() is { } warning)
        {
            await error.WriteLineAsync(string.Join('\n', warning.Lines().Select(note => $"Note: {note}")), cancellationToken);
        }

        if (line.GetValue(_list))
        {
            await output.WriteLineAsync(string.Join('\n', parts.Needs()), cancellationToken);
            return;
        }

        var folder = SourceOptions.Folder(line, _output);
        await error.WriteLineAsync(
            $"Fetching {parts.Parts.Count} parts of Kubernetes {parts.Kubernetes} for {parts.Architecture}…",
            cancellationToken
        );
        parts = await build.FetchAsync(parts, cancellationToken);
        await error.WriteLineAsync("Packing and checking…", cancellationToken);
        DateOnly? day = like is null ? null : DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var (path, notes) = await build.PackAsync(parts, folder, reader, day, cancellationToken);
        foreach (var note in notes)
        {
            await error.WriteLineAsync($"Note: {note}", cancellationToken);
        }

        if (parts.Parts.Count(p => p.Mirror is not null) is > 0 and var count)
        {
            await error.WriteLineAsync(
                $"Note: Only a mirror vouches for {count} of the checksums. The package's manifest.json names them.",
                cancellationToken
            );
        }

        await output.WriteLineAsync(path, cancellationToken);
    }

    // Options add to the contents of an earlier package, or replace them.
    private BuildRequest Request(ParseResult line, BuildRequest? like)
    {
        var basis = like ?? new(line.GetRequiredValue(_version), line.GetRequiredValue(_arch));
        var without = line.GetValue(_without) ?? [];
        var request = basis with
        {
            Version = Typed(_version) ?? basis.Version,
            Architecture = Typed(_arch) ?? basis.Architecture,
            PodNetwork = Typed(_network) ?? basis.PodNetwork,
            AddOns = Merge(_addOns, basis.AddOns.ExceptBy(without, Path.GetFileNameWithoutExtension)),
            Versions = line.GetValue(_with) ?? [],
            Images = line.GetValue(_images) ?? [],
            Programs = Merge(_programs, basis.Programs),
        };
        var withDefaults = request.WithDefaults(without, "without-add-on");
        return like is null ? withDefaults : request;

        string? Typed(Option<string> option) => line.GetResult(option) is { Implicit: false } ? line.GetValue(option) : null;

        string[] Merge(Option<string[]> option, IEnumerable<string> earlier)
        {
            var typed = line.GetValue(option) ?? [];
            return [.. earlier.ExceptBy(typed.Select(Path.GetFileNameWithoutExtension), Path.GetFileNameWithoutExtension), .. typed];
        }
    }

    private static string Describe(PartList parts, PartList? earlier)
    {
        var before = (earlier?.Versions() ?? []).ToLookup(p => p.Name, p => p.Version);
        var versions = parts.Versions().Select(p => $"{p.Name} {string.Join(" → ", before[p.Name].Union([p.Version]))}");
        var own = parts
            .Parts.Where(p => earlier is not null && p is { Kind: PartKind.PodNetwork or PartKind.AddOn, Version: "" })
            .Select(p => p.Name)
            .ToList();
        var note = $"\nNote: Your own manifests get no patches: {string.Join(", ", own)}. To replace one, use --pod-network or --add-on.";
        return $"Versions: {string.Join(", ", versions)}{(own.Count > 0 ? note : "")}";
    }
}
