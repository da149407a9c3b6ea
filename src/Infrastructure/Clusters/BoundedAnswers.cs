namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Limits the size of an API server's response, so that no master can fill the panel's memory.</summary>
internal sealed class BoundedAnswers : DelegatingHandler
{
    /// <summary>A Node with its list of images takes about 15 KB.</summary>
    public const int Longest = 32 * 1024 * 1024;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        try
        {
            // HttpClient applies its own limit only to responses that it reads itself.
            await response.Content.LoadIntoBufferAsync(Longest, cancellationToken);
            return response;
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            response.Dispose();
            throw new InvalidDataException(ClusterApiMessages.ResponseTooLarge(Longest / 1048576).English, e);
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }
}
