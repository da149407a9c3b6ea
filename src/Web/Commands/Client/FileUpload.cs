using System.Diagnostics;
using System.Security.Cryptography;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Sends a file of this computer to the panel, also on the panel's server, whose service cannot read the files of root.</summary>
internal sealed record FileUpload(PanelClient Api, string Path, string Sha256)
{
    // As in a browser, so that a proxy needs only one limit.
    private const int PartSize = 8 << 20;

    /// <param name="what">The flag or argument that names the file.</param>
    public static async Task<FileUpload> OpenAsync(PanelClient api, string what, string path)
    {
        await using var file = File.Exists(path) ? File.OpenRead(path) : throw new CommandException($"{what}: There is no file {path}.");
        return file.CanSeek
            ? new(api, path, Convert.ToHexStringLower(await SHA256.HashDataAsync(file, api.Stop)))
            : throw new CommandException($"{what}: {path} is a pipe. Save its content in a file first.");
    }

    /// <summary>Sends what the panel has not received yet, and returns the ID of the upload.</summary>
    public async Task<Guid> SendAsync()
    {
        await using var file = File.OpenRead(Path);
        var name = System.IO.Path.GetFileName(Path);
        Terminal.Say($"Sending {name} to the panel ({file.Length >> 20} MiB)…");
        var upload = await Api.PostAsync<IncomingAnswer>(
            "/packages/incoming",
            new
            {
                fileName = name,
                size = file.Length,
                Sha256,
            }
        );
        var (progress, watch, part) = (new TransferLines(Console.Error, TimeProvider.System), Stopwatch.StartNew(), new byte[PartSize]);
        file.Position = upload.Received;
        while (await file.ReadAtLeastAsync(part, PartSize, throwOnEndOfStream: false, Api.Stop) is > 0 and var count)
        {
            var content = new ByteArrayContent(part, 0, count)
            {
                Headers = { ContentRange = new(file.Position - count, file.Position - 1, file.Length) },
            };
            await Api.PutAsync<IncomingAnswer>($"/packages/incoming/{upload.Id}", content);
            progress.Show(new(name, file.Position, file.Length, (file.Position - upload.Received) / watch.Elapsed.TotalSeconds));
        }

        return upload.Id;
    }
}
