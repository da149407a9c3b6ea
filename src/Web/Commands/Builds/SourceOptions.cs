using System.CommandLine;
using ClusterPanel.Builder;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using static ClusterPanel.Web.Commands.Flags;

namespace ClusterPanel.Web.Commands;

/// <summary>What the commands that download have in common: their sources, their cache, and how they report a failure.</summary>
internal sealed class SourceOptions(string[] settings)
{
    // ENOSPC and EDQUOT
    private static readonly int[] DiskFull = [28, 122];

    private readonly Option<string> _cache = WithDefault("--cache", "DIR", "The folder for downloads", DefaultCache);
    private readonly Option<string[]> _mirrors = New<string[]>(
        "--mirror",
        "FROM=TO",
        "china, or a rule such as images=harbor.example.org/k8s"
    );
    private readonly Option<FileInfo> _logins = Existing("--auth-file", "Logins for servers, as \"docker login\" stores them");
    private readonly Option<FileInfo> _authorities = Existing("--ca", "More CAs to trust, in PEM");

    public Option[] Options => [_cache, _mirrors, _logins, _authorities];

    private static string DefaultCache =>
        Path.Combine(
            Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } folder
                ? folder
                : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache"),
            "clusterpanel"
        );

    public string Cache(ParseResult line) => Folder(line, _cache);

    /// <summary>Runs a command's work with these sources, and returns its exit code.</summary>
    public async Task<int> RunAsync(string command, ParseResult line, Func<PackageBuild, Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await WorkAsync(line, work, cancellationToken);
            return 0;
        }
        catch (Exception e) when (Explain(e) is { } reason)
        {
            await line.InvocationConfiguration.Error.WriteLineAsync($"{command} stopped: {reason}", CancellationToken.None);
            return e is OperationCanceledException ? 130 : 1;
        }
    }

    public static string Folder(ParseResult line, Option<string> option)
    {
        var path = line.GetRequiredValue(option);
        try
        {
            return Directory.CreateDirectory(path).FullName;
        }
        catch (Exception e) when (e is ArgumentException or IOException or UnauthorizedAccessException)
        {
            throw new InvalidInputException(option.Name[2..], $"The folder \"{path}\" cannot be created. Choose another one.");
        }
    }

    private async Task WorkAsync(ParseResult line, Func<PackageBuild, Task> work, CancellationToken cancellationToken)
    {
        var mirrors = new Mirrors(line.GetValue(_mirrors) ?? []);
        var logins = line.GetValue(_logins) is { } file
            ? Logins.Parse(await File.ReadAllTextAsync(file.FullName, cancellationToken))
            : new();
        var authorities = line.GetValue(_authorities) is { } pem
            ? Authorities.Parse(await File.ReadAllTextAsync(pem.FullName, cancellationToken), "ca")
            : null;
        var local = new ConfigurationBuilder().AddCommandLine(settings).Build().GetSection("Panel:LocalPackageServers").Get<string[]>();

        // Whoever types a mirror on loopback can reach it anyway. The servers that it names in turn are checked.
        using var client = new SourceClient([.. mirrors.LocalServers, .. local ?? []], authorities);
        var build = new PackageBuild(
            client,
            mirrors,
            logins,
            Cache(line),
            TimeProvider.System,
            new TransferLines(line.InvocationConfiguration.Error, TimeProvider.System).Show
        );
        await work(build);
    }

    private static string? Explain(Exception e) =>
        e switch
        {
            InvalidInputException { Errors: [{ Field: not ("path" or ManifestImages.Field) and var field }] } => $"--{field}: {e.Message}",
            InvalidInputException or SourceException => e.Message,
            OperationCanceledException => "It was canceled. The next run resumes.",
            IOException when DiskFull.Contains(e.HResult) => $"{e.Message}. Free disk space, or choose another --output or --cache.",
            IOException or UnauthorizedAccessException => e.Message,
            _ => null,
        };
}
