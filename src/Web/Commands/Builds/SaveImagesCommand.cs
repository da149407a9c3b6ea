using System.CommandLine;
using ClusterPanel.Builder;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using static ClusterPanel.Web.Commands.Flags;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel images save</c>. Like a build, it needs no panel.</summary>
internal sealed class SaveImagesCommand(string[] settings)
{
    private readonly SourceOptions _sources = new(settings);
    private readonly Argument<string> _manifest = new("MANIFEST")
    {
        Description = "Such as the output of helm template; \"-\" is standard input",
    };
    private readonly Option<string> _output = New<string>("--output", "FILE", "The archive [default: MANIFEST-images.tar]", "-o");
    private readonly Option<string> _arch = WithDefault("--arch", "amd64|arm64", "The hosts' architecture", "amd64");
    private readonly Option<string[]> _more = New<string[]>("--image", "NAME:TAG", "One more image, such as one that an operator starts");

    public Command Create()
    {
        var command = new Command("save", "Download the images that a manifest names into an archive for \"images load\"") { _manifest };
        Array.ForEach([_output, _arch, _more, .. _sources.Options], command.Add);
        HelpWithExamples.Add(command, ["images save shop.yaml", "images save - -o shop.tar < shop.yaml"]);
        command.SetAction((line, token) => _sources.RunAsync("images save", line, build => SaveAsync(build, line, token), token));
        return command;
    }

    private async Task SaveAsync(PackageBuild build, ParseResult line, CancellationToken cancellationToken)
    {
        var error = line.InvocationConfiguration.Error;
        var manifest = line.GetRequiredValue(_manifest);
        var isInput = manifest == "-";
        var path = Path.GetFullPath(
            line.GetValue(_output) ?? (isInput ? "images.tar" : $"{Path.GetFileNameWithoutExtension(manifest)}-images.tar")
        );
        if (!isInput && path == Path.GetFullPath(manifest))
        {
            throw new InvalidInputException("output", "The archive would replace the manifest. Choose another file.");
        }

        using var reader = new StreamReader(isInput ? Console.OpenStandardInput() : File.OpenRead(manifest));
        var text = await reader.ReadToEndAsync(cancellationToken);
        var found = ManifestImages.Read(isInput ? "Standard input" : manifest, text, line.GetValue(_more) ?? []);
        await error.WriteLineAsync(string.Join('\n', found.Images.Select(image => $"  {image.Name}")), cancellationToken);
        await build.SaveImagesAsync(found.Images, line.GetRequiredValue(_arch), path, cancellationToken);
        foreach (var warning in found.Warnings)
        {
            await error.WriteLineAsync($"Warning: {warning}", cancellationToken);
        }

        await line.InvocationConfiguration.Output.WriteLineAsync(path, cancellationToken);
    }
}
