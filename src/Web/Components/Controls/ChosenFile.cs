using ClusterPanel.Core;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>A small file that the user has chosen on their computer.</summary>
internal static class ChosenFile
{
    /// <exception cref="InvalidInputException">Field "file": it is too large, or no longer there.</exception>
    public static async Task<byte[]> ReadAsync(IBrowserFile file, string advice, int maximumSize)
    {
        if (file.Size > maximumSize)
        {
            throw new InvalidInputException("file", T("The file is larger than {0}. {1}", Show.Bytes(maximumSize), advice));
        }

        using var content = new MemoryStream();
        try
        {
            await using var stream = file.OpenReadStream(maximumSize);
            await stream.CopyToAsync(content);
        }
        catch (Exception e)
            when (e is IOException or JSException or JSDisconnectedException or TimeoutException or OperationCanceledException)
        {
            throw new InvalidInputException("file", T("The browser cannot read the file. Choose it again."));
        }

        return content.ToArray();
    }
}
